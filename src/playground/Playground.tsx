import { useDeferredValue, useEffect, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import type { Action, View } from '#replay/index.ts';
import { Button } from '#ui/controls/index.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { fetchCode } from '#ui/fetch-code.ts';
import { Clock } from './Clock.tsx';
import { EXAMPLE } from './example.ts';
import { Keys } from './Keys.tsx';
import { linkOf } from './link.ts';
import './playground.css';
import { Prompt } from './Prompt.tsx';
import { RemoteSimulation } from './remote.ts';
import type ScriptStepper from './ScriptStepper.tsx';
import { CliSession } from './session.ts';
import type { Shown } from './simulation.ts';
import type { ScriptView } from './traced-script.ts';
import { Transcript } from './Transcript.tsx';
import { addressOf, useAddress } from './use-address.ts';

/** Which script is being stepped through, by what, and how far. */
interface Stepping {
  readonly Stepper: typeof ScriptStepper;
  /** What ran it, and its place in the log. */
  readonly action: Action;
  readonly at: number;
  readonly position: number;
}

/**
 * A redis-cli on the simulator, with every key drawn beside it. The simulator runs in a worker; what the page has is what
 * there is to see.
 * @param start what the example comes to
 */
export function Playground({ start }: { readonly start: Shown }): ReactNode {
  const [simulation] = useState(() => new RemoteSimulation(createWorker, { log: EXAMPLE, shown: start }));
  const [session] = useState(() => new CliSession(simulation.replay, { log: EXAMPLE, shown: start }));
  const view = useSyncExternalStore(session.subscribe, session.view, session.view);
  const state = useSyncExternalStore(simulation.subscribe, simulation.state, simulation.state);
  const log = session.log();
  const link = linkOf(log);
  useAddress(session, link, view.announcement.turn > 0);

  const root = useRef<HTMLDivElement>(null);
  const [stepping, setStepping] = useState<Stepping>();
  // A script is stepped through as long as what ran it is there.
  const current = stepping && log[stepping.at] === stepping.action ? stepping : undefined;
  const script = useScriptView(simulation, log, current);
  const [stepThrough] = useState(() => (at: number) => {
    const action = session.log()[at];
    if (!action) return;
    void fetchCode(
      root.current,
      () => import('./ScriptStepper.tsx'),
      ({ default: Stepper }) => setStepping({ Stepper, action, at, position: 0 }),
    );
  });
  const [isClockWanted, setClockWanted] = useState(false);
  const when = script && (script.line === undefined ? 'after the script' : `before line ${script.line} of the script`);

  return (
    <div className="playground not-content" translate="no" ref={root}>
      <section className="playground-cli" aria-label="Commands">
        <Transcript lines={view.lines} hidden={view.hidden} onStep={stepThrough} />
        <Prompt
          session={session}
          view={view}
          prepare={simulation.prepare}
          prepareScripts={simulation.prepareScripts}
          isSlow={state === 'slow'}
          stop={simulation.stop}
        />
        {state === 'missing' && (
          <p className="figure-note" role="alert">
            The simulator failed to load, so commands can’t run. <Button onClick={simulation.start}>Try again</Button>
          </p>
        )}
        {view.problem && (
          // Told again where it comes again.
          <p key={view.announcement.turn} className="figure-note" role="alert">
            {view.problem}
          </p>
        )}
        <p className="visually-hidden" role="status" aria-live="polite">
          {view.announcement.text && <span key={view.announcement.turn}>{view.announcement.text}</span>}
        </p>
        <noscript>
          <p className="figure-note">This is an example session. You need JavaScript to run your own commands.</p>
        </noscript>
        <Clock now={view.now} session={session} wanted={isClockWanted} setWanted={setClockWanted} />
        <SessionControls
          session={session}
          simulation={simulation}
          link={link}
          view={view}
          // Time that runs on would do away with what is taken back.
          onMove={() => setClockWanted(false)}
        />
      </section>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls on phones */}
      <section className="playground-keys" aria-label="Keys" tabIndex={0}>
        {current && script && (
          <current.Stepper
            key={current.at}
            view={script}
            position={current.position}
            goTo={(position) => setStepping({ ...current, position })}
            close={() => setStepping(undefined)}
          />
        )}
        {/* Many keys take long to draw: the page answers meanwhile. */}
        <Keys
          keys={useDeferredValue(script?.keys ?? view.keys)}
          now={useDeferredValue(script?.now ?? view.now)}
          when={useDeferredValue(when)}
        />
      </section>
    </div>
  );
}

function createWorker(): Worker {
  return new Worker(new URL('worker.ts', import.meta.url), { type: 'module' });
}

/** The script that is stepped through; while the line that is asked for is on its way, as it was before. */
function useScriptView(
  simulation: RemoteSimulation,
  log: readonly Action[],
  stepping: Stepping | undefined,
): ScriptView | undefined {
  const [found, setFound] = useState<{ readonly action: Action; readonly view: ScriptView }>();
  const isAsking = useRef(false);
  const isThere = found?.action === stepping?.action && found?.view.position === stepping?.position;
  useEffect(() => {
    // One question at a time: a slider that is dragged asks for more lines than anyone sees.
    if (!stepping || isThere || isAsking.current) return;
    const { action, at, position } = stepping;
    isAsking.current = true;
    const answered = (): void => {
      isAsking.current = false;
    };
    simulation.scriptView(log, at, position).then(
      (view) => {
        answered();
        setFound({ action, view });
      },
      // Stopped: the line before stays on show.
      answered,
    );
  });
  return found?.action === stepping?.action ? found?.view : undefined;
}

interface SessionProps {
  readonly session: CliSession;
  readonly simulation: RemoteSimulation;
  /** Undefined where it would be too long. */
  readonly link: string | undefined;
  readonly view: View<Shown>;
  /** Called before the session goes back or forward. */
  readonly onMove: () => void;
}

function SessionControls({ session, simulation, link, view, onMove }: SessionProps): ReactNode {
  const { position, length, isBusy } = view;
  const [before, setBefore] = useState<readonly Action[]>([]);
  const move = (way: 'back' | 'forward') => (): void => {
    onMove();
    session[way]();
  };
  const begin = (log: readonly Action[], said: string): void => {
    setBefore(session.log());
    session.begin(log, said);
  };
  return (
    <div className="figure-steps" role="group" aria-label="Session">
      {/* While something runs there will be something to take back. */}
      <Button onClick={move('back')} disabled={position === 0 && !isBusy}>
        Back
      </Button>
      <Button onClick={move('forward')} disabled={position === length && !isBusy}>
        Forward
      </Button>
      <Button onClick={() => begin([], 'Session cleared.')} disabled={length === 0 && !isBusy}>
        Clear
      </Button>
      <Button onClick={() => begin(EXAMPLE, 'Example loaded.')}>Load example</Button>
      {before.length > 0 && (
        <Button onClick={() => begin(before, 'Previous session restored.')}>Restore session</Button>
      )}
      {link === undefined ? (
        <span className="control-problem">This session is too long for a link. Copy it as a script instead.</span>
      ) : (
        <CopyText what="link" text={() => whenSettled(session, (log) => addressOf(linkOf(log) ?? ''))} />
      )}
      <CopyText what="as redis-cli script" text={() => whenSettled(session, simulation.script)} />
      <span className="control-label">The script recreates these keys on an empty server.</span>
    </div>
  );
}

/** Makes something of the log once all that was asked for before is done. */
function whenSettled(
  session: CliSession,
  make: (log: readonly Action[]) => string | Promise<string>,
): string | Promise<string> {
  const settled = session.settled();
  return settled ? settled.then(() => make(session.log())) : make(session.log());
}
