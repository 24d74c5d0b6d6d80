import { formatDuration } from '#lib/time.ts';
import { grouped, toBytes } from '#redis/index.ts';
import { Toggle } from '#ui/controls/index.ts';
import { Job, JOB, KeyList, Label, Lane, Stage, useStage } from '#ui/drawing/index.ts';
import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { KeyReplay } from '../../record/key-replay.ts';
import { describeKey, listKeys, type KeyDescription } from './describe-keys.ts';
import type { Run } from './layout.ts';
import { CHARACTER_WIDTH } from './marks.tsx';
import { usePaging } from './use-paging.tsx';

const KEYS_PER_PAGE = 5;
/** Writes to replay before yielding to the browser. */
const WRITES_PER_TASK = 4000;
const LANE_HEIGHT = 82;
const GAP = 6;

interface Snapshot {
  readonly at: number;
  readonly names: readonly string[];
  readonly keys: readonly KeyDescription[];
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
        .map((key) => describeKey(db, key, queues, startTime, target));
      setSnapshot((previous) => ({ at: target, names, keys, lanes: Math.max(previous?.lanes ?? 1, keys.length) }));
    });
    return () => clearTimeout(timer);
  }, [replay, target, queues, withInternal, start, startTime]);

  return (
    <div className="run-panel run-keys" role="group" aria-label="Keys" aria-busy={snapshot?.at !== target}>
      <div className="run-toolbar">
        <b>Keys at {formatDuration(snapshot?.at ?? target)}</b>
        {queues.size > 0 && (
          <Toggle pressed={withInternal} onChange={setWithInternal}>
            All keys
          </Toggle>
        )}
      </div>
      <Stage height={(snapshot?.lanes ?? 1) * (LANE_HEIGHT + GAP) - GAP} instant>
        {() =>
          snapshot?.keys.length === 0 ? (
            <Label x={0} y={0}>
              {queues.size > 0 ? 'There are no jobs at this moment.' : 'Redis is empty at this moment.'}
            </Label>
          ) : (
            snapshot?.keys.map((key, i) => <KeyLane key={key.name} {...key} y={i * (LANE_HEIGHT + GAP)} />)
          )
        }
      </Stage>
      {controls}
    </div>
  );
}

function KeyLane({ name, type, size, tone, cards, isFromEnd, y }: KeyDescription & { readonly y: number }): ReactNode {
  const { width } = useStage();
  const room = width - 20 + GAP;
  const longest = Math.max(...cards.flatMap((card) => [card.name.length + 1, card.detail?.length ?? 0]));
  const pitch = Math.min(Math.max(longest * CHARACTER_WIDTH + 22, 76), size === 1 ? room : Math.min(room / 2, 200));
  const count = Math.min(Math.floor(room / pitch), cards.length);
  const extent = count < size ? `${count} of ${grouped(size)}` : type;
  return (
    <>
      <Lane
        x={0}
        y={y}
        width={width}
        height={LANE_HEIGHT}
        tone={tone}
        label={
          <>
            <span>{name}</span> <span>{extent}</span>
          </>
        }
      />
      <KeyList name={name} members={isFromEnd ? cards.slice(-count) : cards.slice(0, count)}>
        {(card, i) => (
          <Job
            name={card.name}
            detail={card.detail}
            look={card.isFilled ? 'filled' : undefined}
            tone={tone}
            x={10 + (isFromEnd ? count - 1 - i : i) * pitch}
            y={y + 29}
            width={pitch - GAP}
            height={JOB.height}
          />
        )}
      </KeyList>
    </>
  );
}
