import { Ground, useLanded, Verdict, Worker } from '#ui/drawing/cast/index.ts';
import { KeyList, Label } from '#ui/drawing/index.ts';
import { PlayheadContext } from '#ui/drawing/motion.ts';
import { Clock, Ruler } from '#ui/drawing/scenes/timeline/parts.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, code, ordinal } from '#lib/words.ts';
import { range } from 'd3-array';
import { useMemo, type ReactNode } from 'react';
import { Arrows } from './Arrows.tsx';
import { Crowds, isUrgent } from './Crowds.tsx';
import { Emails } from './Emails.tsx';
import { layOut } from './layout.ts';
import { ALL_JOBS, JOBS_OF, keyOf, URGENT, type TwoReadingsActions, type TwoReadingsState } from './scenario.ts';

export const HEIGHT = 424;

const SCORES = {
  delayed: { name: 'due time', tone: 'due' },
  prioritized: { name: 'priority', tone: 'priority' },
} as const;
/** How many of the crowd's next jobs are counted. */
const SAMPLE = 50;
const format = (second: number): string => clockTime(second * 1000);

/**
 * The jobs wait on the timeline, with `reset` last, above their empty plinths. When priority becomes the score, `reset`
 * goes first and alone, along its arrow to the head of the line. The old head then goes to the back, and the rest drop
 * into place. Each leaves an outline with its old rank, and the clock goes, because the line does not need it.
 */
export function Drawing({
  frame: { state, keys },
  ...stage
}: DrawingProps<TwoReadingsState, TwoReadingsActions>): ReactNode {
  const { reading, size, now, taken } = state;
  const { width, isNarrow } = stage;
  const layout = layOut(stage, size);
  const { time, line } = layout;
  const members = keys.sortedSet(keyOf(reading));
  const jobs = members.map(({ member }) => ALL_JOBS.get(member)!);
  const { tone, name } = SCORES[reading];
  const isTimed = reading === 'delayed';
  const hadClock = useLanded(isTimed);
  const landed = useLanded(taken.length);
  const playhead = useMemo(() => ({ time: now / 1000, liveTime: undefined }), [now]);
  const [first, last] = time.x.domain();
  const ticks = range(first!, last! + 1, 60).map((second) => ({
    time: second,
    label: second % 120 ? undefined : format(second).slice(0, 'hh:mm'.length),
  }));

  const rank = ordinal([...taken, ...jobs.map(({ id }) => id)].indexOf(URGENT) + 1);
  const next = jobs.slice(0, SAMPLE);
  // The verdict keeps clear of the clock.
  const isClockLate = isTimed && time.x(now / 1000) > width * 0.6;
  return (
    <>
      <div className="stage-floor" style={{ top: 0, background: 'var(--timeline-sky)' }} />
      {(isTimed || hadClock) && (
        <PlayheadContext value={playhead}>
          <Clock measures={time} format={format} />
        </PlayheadContext>
      )}
      <div aria-hidden="true">
        <Ruler ticks={ticks} measures={time} />
        <div className="stage-floor" style={{ top: time.underside, background: 'var(--sky)' }} />
        <Ground y={line.floor} />
        <Label x={isNarrow ? 8 : 16} y={isNarrow ? 7 : 18} tone={isTimed ? 'due' : 'muted'} strong={isTimed}>
          Score:{isNarrow ? <br /> : ' '}due time
        </Label>
        <Label x={line.worker.x} y={line.floor + 5} anchor="middle" tone="ink" strong>
          Worker
        </Label>
        <Label
          x={(line.set.x + width) / 2}
          y={line.floor + 5}
          anchor="middle"
          tone={isTimed ? 'muted' : 'priority'}
          strong={!isTimed}
        >
          Score: priority
        </Label>
        {size === 'few' && <Arrows state={state} head={jobs[0]} layout={layout} />}
      </div>
      <Worker x={line.worker.x} y={line.floor} scale={line.worker.scale} mood={landed > 0 ? 'busy' : 'awake'} />
      {size === 'few' ? (
        <>
          <Emails state={state} head={jobs[0]?.id} layout={layout} />
          <Verdict
            key={reading}
            text={`${code(URGENT)} ${taken.includes(URGENT) ? 'ran' : 'runs'} ${rank}`}
            tone={tone}
            x={isNarrow ? width / 2 : isClockLate ? 6 : width - 16}
            y={isNarrow ? line.floor + 25 : time.header + 4}
            anchor={isNarrow ? 'middle' : isClockLate ? 'start' : 'end'}
          />
        </>
      ) : (
        <>
          <Crowds jobs={jobs} reading={reading} layout={layout} />
          <Label
            x={isNarrow ? width / 2 : line.set.x}
            y={isNarrow ? line.floor + 29 : time.underside + 16}
            anchor={isNarrow ? 'middle' : 'start'}
            tone="ink"
          >
            <b>{next.filter(isUrgent).length}</b> of the next {next.length} have <b data-tone="due">priority 1</b>
          </Label>
        </>
      )}
      <KeyList
        name={keyOf(reading)}
        label={`Sorted by ${name}`}
        members={members.slice(0, JOBS_OF.few.length)}
        marks={(_, index) => ({ head: index === 0, due: isTimed && jobs[index]!.due <= now })}
        describe={(_, index) => `${clockTime(jobs[index]!.due)}, priority ${jobs[index]!.tier}`}
      />
      {taken.length > 0 && <p className="visually-hidden">The worker has taken {taken.join(', ')}.</p>}
    </>
  );
}
