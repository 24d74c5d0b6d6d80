import { useEffect, useEffectEvent, useMemo, useRef, type ReactNode } from 'react';
import { LiveRegion } from '#ui/figure/LiveRegion.tsx';
import { Player } from '#ui/figure/Player.tsx';
import { usePlayback, type Playable, type Recording } from '#ui/figure/use-playback.ts';
import { Prose } from '#ui/Prose.tsx';
import { useReducedMotion } from '#ui/use-page.ts';
import type { Row, Trace } from '#engine/checker/index.ts';
import type { LineMark } from '#workbench/editor/code-view.ts';
import { Commands, Diagram } from './Diagram.tsx';
import { Keys } from './Keys.tsx';

interface ReplayProps {
  readonly trace: Trace;
  /** The file that ran. */
  readonly source: string;
  /** Whether the run comes out right. The reader has then asked to watch it, so it plays. */
  readonly isFixed: boolean;
  readonly onMark: (mark: LineMark | undefined) => void;
}

/** How long a row is shown at normal speed, in ms. */
const ROW_MS: Readonly<Record<Row['kind'], number>> = {
  exchange: 1600,
  result: 1000,
  stop: 1200,
  log: 800,
  note: 700,
  deadline: 1200,
};

/** One run as a sequence diagram, with the player, the line that is running and the reader's keys. */
export function Replay({ trace, source, isFixed, onMark }: ReplayProps): ReactNode {
  const { rows, job } = trace;
  const recording = useMemo((): Recording<Playable> => {
    const moments = rows.slice(0, -1).map(({ kind }) => ({ exchanges: [], ms: ROW_MS[kind] }));
    return { frame: { exchanges: [] }, moments, isProcess: false, isWatched: false };
  }, [rows]);
  const playback = usePlayback(recording);
  const { index, end, isPlaying, seeks, stage } = playback;
  const row = rows[index]!;
  const isStill = useReducedMotion();
  const figure = useRef<HTMLElement>(null);

  const start = useEffectEvent(() => {
    if (!isFixed) return;
    figure.current?.scrollIntoView({ block: 'nearest' });
    if (!isStill) playback.play();
  });
  useEffect(() => start(), []);
  const { line, actor } = row;
  const isAtEnd = index === end;
  useEffect(() => {
    // Line 0 marks nothing, which also hides the failure's mark until playback reaches it.
    onMark(isAtEnd ? undefined : { line: line ?? 0, note: actor, isNeutral: true });
    return () => onMark(undefined);
  }, [onMark, line, actor, isAtEnd]);

  return (
    <figure ref={figure} className="replay" aria-label={isFixed ? 'The same run with your fix' : 'The failing run'}>
      <div ref={stage}>
        <Diagram rows={rows} job={job} index={index} isPlaying={isPlaying} />
      </div>
      <Player playback={playback} />
      <div className="replay-status">
        <p>
          <Prose text={row.sentence} />
        </p>
        {line !== undefined && (
          <p className="replay-source" translate="no">
            Line {line}: <code>{source.split('\n')[line - 1]?.trim().slice(0, 200)}</code>
          </p>
        )}
      </div>
      <LiveRegion turn={seeks} isWaiting={isPlaying} notice={playback.notice} outcome={[row.sentence]} />
      <Keys row={row} />
      <details className="replay-text">
        <summary>This run as text</summary>
        <ol>
          {rows.map((other, position) => (
            // oxlint-disable-next-line react/no-array-index-key -- rows are never reordered
            <li key={position}>
              <Prose text={other.sentence} /> {other.line !== undefined && `(Line ${other.line})`}
              <Commands commands={other.commands} job={job} />
            </li>
          ))}
        </ol>
      </details>
    </figure>
  );
}
