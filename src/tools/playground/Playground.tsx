import { useDeferredValue, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Clock } from './Clock.tsx';
import { EXAMPLE } from './example.ts';
import { Keys } from './Keys.tsx';
import { linkOf } from '#workbench/prompt/link.ts';
import './playground.css';
import { Prompt } from '#workbench/prompt/Prompt.tsx';
import { RemoteSimulation } from './remote.ts';
import { ReplacedSessions } from './replaced-sessions.ts';
import { CliSession } from '#workbench/prompt/session.ts';
import { SessionControls } from './SessionControls.tsx';
import type { Shown } from '#workbench/prompt/simulation.ts';
import { Transcript } from '#workbench/prompt/Transcript.tsx';
import { useAddress } from './use-address.ts';
import { useScriptStepper } from './use-script-stepper.ts';

/**
 * A redis-cli for the simulator, with every key drawn beside it. The simulator runs in a worker, so the page holds only
 * what it displays.
 * @param start the result of the example session
 */
export function Playground({ start }: { readonly start: Shown }): ReactNode {
  const [simulation] = useState(() => new RemoteSimulation(createWorker, { log: EXAMPLE, shown: start }));
  const [session] = useState(() => new CliSession(simulation.replay, { log: EXAMPLE, shown: start }));
  const [replaced] = useState(() => new ReplacedSessions(session));
  const view = useSyncExternalStore(session.subscribe, session.view, session.view);
  const state = useSyncExternalStore(simulation.subscribe, simulation.state, simulation.state);
  const log = session.log();
  const link = linkOf(log);
  useAddress(session, replaced, link, view.announcement.turn > 0);

  const root = useRef<HTMLDivElement>(null);
  const { script, open, goTo, close } = useScriptStepper(session, simulation, root);
  const [isClockWanted, setClockWanted] = useState(false);
  const line = script?.view.line;
  const when = script && (line === undefined ? 'after the script' : `before line ${line} of the script`);

  return (
    <div className="playground not-content" translate="no" ref={root}>
      <section className="playground-cli" aria-label="Commands">
        <SessionControls
          session={session}
          replaced={replaced}
          simulation={simulation}
          link={link}
          view={view}
          // A running clock adds to the log, which would discard the steps that Forward restores.
          onMove={() => setClockWanted(false)}
        />
        <Transcript lines={view.lines} hidden={view.hidden} onStep={open} />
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
          // The key makes screen readers announce a repeated problem again.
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
      </section>
      <div>
        <Clock now={view.now} session={session} wanted={isClockWanted} setWanted={setClockWanted} />
        <section className="playground-keys" aria-label="Keys">
          {script && (
            <script.Stepper key={script.at} view={script.view} position={script.position} goTo={goTo} close={close} />
          )}
          {/* Drawing many keys is slow, so it is deferred to keep the page responsive. */}
          <Keys
            keys={useDeferredValue(script?.view.keys ?? view.keys)}
            now={useDeferredValue(script?.view.now ?? view.now)}
            when={useDeferredValue(when)}
          />
        </section>
      </div>
    </div>
  );
}

function createWorker(): Worker {
  return new Worker(new URL('worker.ts', import.meta.url), { type: 'module' });
}
