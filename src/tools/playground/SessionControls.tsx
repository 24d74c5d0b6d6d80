import { useSyncExternalStore, type ReactNode } from 'react';
import type { Action, View } from '#engine/replay/index.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button, IconButton, Menu } from '#ui/controls/index.ts';
import { EXAMPLE } from './example.ts';
import { linkOf } from '#workbench/prompt/link.ts';
import type { RemoteSimulation } from './remote.ts';
import { isSame, type ReplacedSessions } from './replaced-sessions.ts';
import type { CliSession } from '#workbench/prompt/session.ts';
import type { Shown } from '#workbench/prompt/simulation.ts';
import { addressOf } from './use-address.ts';

interface SessionControlsProps {
  readonly session: CliSession;
  readonly replaced: ReplacedSessions;
  readonly simulation: RemoteSimulation;
  /** Undefined if the session is too long for a link. */
  readonly link: string | undefined;
  readonly view: View<Shown>;
  /** Called before the session goes back or forward, or is restored. */
  readonly onMove: () => void;
}

/** Buttons that undo, redo, replace and share the session. */
export function SessionControls({
  session,
  replaced,
  simulation,
  link,
  view,
  onMove,
}: SessionControlsProps): ReactNode {
  const { position, length, isBusy } = view;
  const earlier = useSyncExternalStore(replaced.subscribe, replaced.all, replaced.all);
  const canRestore = isBusy || earlier.some(({ log }) => !isSame(log, session.wholeLog()));
  const move = (direction: 'back' | 'forward') => (): void => {
    onMove();
    session[direction]();
  };
  const restore = (): void => {
    onMove();
    replaced.restore();
  };
  return (
    <div className="figure-steps" role="group" aria-label="Session">
      {/* A command that is still running can be undone too. */}
      <IconButton icon="back" label="Back" onClick={move('back')} disabled={position === 0 && !isBusy} />
      <IconButton icon="forward" label="Forward" onClick={move('forward')} disabled={position === length && !isBusy} />
      <Button data-quiet onClick={() => replaced.begin([], 'Session cleared.')} disabled={length === 0 && !isBusy}>
        Clear
      </Button>
      <Button data-quiet onClick={() => replaced.begin(EXAMPLE, 'Example loaded.')}>
        Load example
      </Button>
      {earlier.length > 0 && (
        <Button data-quiet onClick={restore} disabled={!canRestore}>
          Restore session
        </Button>
      )}
      <Menu label="Share">
        {link === undefined ? (
          <span className="control-problem">This session is too long for a link. Copy it as a script instead.</span>
        ) : (
          <CopyText
            what="link"
            text={() => whenSettled(session, (log) => addressOf(linkOf(log) ?? ''))}
            source={link}
          />
        )}
        <CopyText what="as redis-cli script" text={() => whenSettled(session, simulation.script)} source={link} />
        <span className="control-label">The script recreates these keys on an empty server.</span>
      </Menu>
    </div>
  );
}

/** Converts the log to text once all pending commands have finished. */
function whenSettled(
  session: CliSession,
  convert: (log: readonly Action[]) => string | Promise<string>,
): string | Promise<string> {
  const settled = session.settled();
  return settled ? settled.then(() => convert(session.log())) : convert(session.log());
}
