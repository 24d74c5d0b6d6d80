import { formatDuration } from '#lib/time.ts';
import { toBytes } from '#engine/redis/index.ts';
import { Toggle } from '#ui/controls/index.ts';
import { KeyCards } from '#ui/keys/KeyCards.tsx';
import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { KeyReplay, type Run } from '#engine/runtime/index.ts';
import { describeLane, listKeys, type KeyLane } from './describe-keys.ts';
import { usePaging } from './use-paging.tsx';

const KEYS_PER_PAGE = 5;
/** Writes to replay before yielding to the browser. */
const WRITES_PER_TASK = 4000;

interface Snapshot {
  readonly at: number;
  readonly names: readonly string[];
  readonly keys: readonly KeyLane[];
  /** The most shown so far. The panel never shrinks, which could scroll the page during a drag. */
  readonly lanes: number;
}

/** The keys as they were `at` ms into the run. */
export function Keys({ run, at }: { readonly run: Run; readonly at: number }): ReactNode {
  const { record } = run.result;
  const { startTime } = run.spec;
  const replay = useMemo(() => new KeyReplay(record.writes, startTime), [record, startTime]);
  const queues = useMemo(
    () => new Set([...record.jobs, ...record.workers].map(({ queue }) => toBytes(queue))),
    [record],
  );
  const [withInternal, setWithInternal] = useState(false);
  const [snapshot, setSnapshot] = useState<Snapshot>();
  const { start, controls } = usePaging(snapshot?.names ?? [], KEYS_PER_PAGE, 'keys');
  const target = Math.min(at, record.writesEndAt ?? at);

  useEffect(() => {
    let timer = setTimeout(function seek(): void {
      const db = replay.seek(target, WRITES_PER_TASK);
      if (!db) {
        timer = setTimeout(seek);
        return;
      }
      const names = listKeys(db, queues, withInternal);
      const keys = names
        .slice(start, start + KEYS_PER_PAGE)
        .map((key) => describeLane(db, key, queues, startTime, target));
      setSnapshot((previous) => ({ at: target, names, keys, lanes: Math.max(previous?.lanes ?? 1, keys.length) }));
    });
    return () => clearTimeout(timer);
  }, [replay, target, queues, withInternal, start, startTime]);

  return (
    <div className="run-panel" role="group" aria-label="Keys" aria-busy={snapshot?.at !== target}>
      <div className="run-toolbar">
        <b>Keys at {formatDuration(snapshot?.at ?? target)}</b>
        {queues.size > 0 && (
          <Toggle pressed={withInternal} onChange={setWithInternal}>
            All keys
          </Toggle>
        )}
      </div>
      <div className="key-lanes" style={{ gridTemplateRows: `repeat(${snapshot?.lanes ?? 1}, 82px)` }}>
        {snapshot?.keys.length === 0 && (
          <p>{queues.size > 0 ? 'There are no jobs at this moment.' : 'Redis is empty at this moment.'}</p>
        )}
        {snapshot?.keys.map(({ name, summary, tone, cards, isReversed }) => (
          <div key={name} data-tone={tone} translate="no">
            <p>
              <b>
                <bdi>{name}</bdi>
              </b>{' '}
              <span>{summary}</span>
            </p>
            <KeyCards name={name} cards={cards} isReversed={isReversed} layout="strip" />
          </div>
        ))}
      </div>
      {controls}
    </div>
  );
}
