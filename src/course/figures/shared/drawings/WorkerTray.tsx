import { MAIL } from '#engine/queue/index.ts';
import { Job, KeyList, Label, Slot, useStage, Worker, type Rect } from '#ui/drawing/index.ts';
import { ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';

const LAYOUTS = {
  wide: { height: 64, left: 140, minCard: 84, inline: false },
  narrow: { height: 84, left: 8, minCard: 63, inline: true },
};
const GAP = 5;

export const trayHeight = (isNarrow: boolean): number => LAYOUTS[isNarrow ? 'narrow' : 'wide'].height;

interface WorkerTrayProps {
  /** Newest first, as in the `active` list. Only the newest is drawn as running. */
  readonly taken: readonly string[];
  /** False if the jobs are not in the `active` key. */
  readonly isActiveList?: boolean;
  /** A word on top of each job. Defaults to its place in the order. */
  readonly badgeOf?: (job: string) => string;
}

/** A worker across the top of a drawing, with the jobs that it has taken in order. */
export function WorkerTray({ taken, isActiveList = true, badgeOf }: WorkerTrayProps): ReactNode {
  const { width, isNarrow } = useStage();
  const { height, left, minCard, inline } = LAYOUTS[isNarrow ? 'narrow' : 'wide'];
  const room = width - left - 8 + GAP;
  const capacity = Math.floor(room / (minCard + GAP));
  const earlier = taken.length > capacity ? taken.length - capacity + 1 : 0;
  const slot = (column: number): Rect => ({
    x: left + (column * room) / capacity,
    y: height - 39,
    width: room / capacity - GAP,
    height: 32,
  });

  function draw(name: string, age: number): ReactNode {
    const position = taken.length - age;
    if (position <= earlier) return null;
    const box = slot(position - Math.max(earlier, 1));
    return (
      <Job
        key={name}
        id={name}
        name={name}
        badge={badgeOf?.(name) ?? ordinal(position)}
        state={age === 0 ? 'running' : 'finished'}
        {...box}
      />
    );
  }

  return (
    <>
      <Worker {...{ x: 0, y: 0, width, height, inline }} status={taken.length > 0 ? 'running' : 'ready'} />
      {taken.length === 0 && <Slot {...slot(0)} />}
      {earlier > 0 && (
        <Label x={left + 2} y={slot(0).y + 7}>
          +{earlier} earlier
        </Label>
      )}
      {isActiveList ? (
        <KeyList name={MAIL.active} label="Taken, newest first" members={taken} marks={() => ({ claimed: true })}>
          {draw}
        </KeyList>
      ) : (
        taken.map(draw)
      )}
    </>
  );
}
