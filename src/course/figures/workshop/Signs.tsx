import { MAIL } from '#engine/queue/index.ts';
import type { Frame } from '#engine/replay/index.ts';
import { Crowd, JOB_SIZE, useLanded } from '#ui/drawing/cast/index.ts';
import { Arrow, Item, Label, Path, useStage } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import { DAY, formatDuration } from '#lib/time.ts';
import type { ReactNode } from 'react';
import { dueLabel, isPaused, jobsOf, type Part, type WorkshopState } from './queue.ts';
import { WayOut, WaysIn } from './Ways.tsx';

interface SignsProps {
  readonly frame: Frame<WorkshopState>;
  readonly measures: PromotionMeasures;
  /** How many delayed jobs are drawn. */
  readonly shown: number;
  /** The earliest delayed job's slot, and how long it has to wait in ms. */
  readonly first: { readonly slot: number; readonly wait: number };
}

/** What the workshop adds to the scene: arrows wherever there are no jobs yet, the schedule, and a retry's way back. */
export function Signs({ frame: { keys, state }, measures, shown, first }: SignsProps): ReactNode {
  const { width, isNarrow } = useStage();
  const { slots, axis, underside, set } = measures;
  const { worker } = set;
  const app = measures.producer!;
  const isEmpty = (...parts: Part[]): boolean => parts.every((part) => jobsOf(keys, part).length === 0);
  const delayed = jobsOf(keys, 'delayed');
  const isRetrying = isEmpty('active') && delayed.length > 0 && delayed[0] === state.lastFailed;
  const hasRetryLanded = useLanded(isRetrying);
  const wasEmpty = useLanded(isEmpty('delayed'));
  const gap = useLanded(first.slot);
  const [schedule] = keys.sortedSet(MAIL.repeat);
  const halfJob = (JOB_SIZE.width * set.jobScale) / 2;
  const calendarWidth = isNarrow ? 47 : 84;
  const [top, reach] = [underside + 5, isNarrow ? 36 : 70];
  return (
    <div aria-hidden="true">
      {wasEmpty && (
        <Arrow
          from={{ x: app.x - reach, y: axis - 16 }}
          to={{ x: (slots(0) + app.x) / 2, y: axis - 16 }}
          tone="due"
          dashed
        />
      )}
      {wasEmpty && isEmpty('delayed') && (
        <Label x={app.x - reach - 4} y={axis - 38} anchor="end" tone="due">
          with a delay
        </Label>
      )}
      {isEmpty('wait', 'prioritized', 'active') && !isRetrying && <WaysIn measures={measures} />}
      <WayOut
        measures={measures}
        isOpen={
          isEmpty('wait', 'active') && !isEmpty('prioritized') && first.wait > 0 && !isRetrying && !isPaused(keys)
        }
      />
      {first.slot > 0 && gap === first.slot && first.wait < 99 * DAY && (
        <>
          <Path
            d={`M${slots(0)},${axis - 12}H${slots(gap + 0.5) - halfJob - 3}m0,-5v10`}
            tone="due"
            weight={2}
            instant
          />
          <Label x={slots(gap / 2) + 3} y={axis - 33} anchor="middle" tone="due" strong>
            {(gap > 1 || !isNarrow) && 'due in '}
            {formatDuration(first.wait, 'rough')}
          </Label>
        </>
      )}
      {isRetrying && hasRetryLanded && (
        <>
          <Arrow from={{ x: worker.x + 8, y: worker.top - 6 }} to={{ x: slots(0.3), y: top }} tone="lost" />
          <Label x={worker.x + reach / 2} y={top + reach / 4} anchor="end" tone="lost" strong>
            retry
          </Label>
        </>
      )}
      {delayed.length > 1 && width > 700 && first.wait > 0 && (
        <Label x={8} y={axis + 3}>
          not to scale
        </Label>
      )}
      {isPaused(keys) && (
        <Label x={slots(0) / 2} y={axis - 24} anchor="middle" tone="ink" strong>
          paused
        </Label>
      )}
      {delayed.length > shown && (
        <>
          <Crowd
            points={[-12, 12].map((dx) => ({ x: slots(shown + 0.5) + dx, y: axis - 2 }))}
            state="waiting"
            size={22}
          />
          <Label x={slots(shown + 0.5)} y={axis - 44} anchor="middle" strong>
            +{delayed.length - shown}
          </Label>
        </>
      )}
      {schedule && (
        <Item
          x={width - calendarWidth - (isNarrow ? 2 : 6)}
          y={isNarrow ? 3 : 10}
          width={calendarWidth}
          className="workshop-schedule"
        >
          <b>repeat</b> {dueLabel(schedule.score, state.now)}
        </Item>
      )}
    </div>
  );
}
