import { MAIL } from '#engine/queue/index.ts';
import type { Frame } from '#engine/replay/index.ts';
import { Crowd, useLanded } from '#ui/drawing/cast/index.ts';
import { Arrow, Item, Label, Path, useStage, type Tone } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { ReactNode } from 'react';
import { dueLabel, isPaused, jobsOf, type Part, type WorkshopState } from './queue.ts';

interface SignsProps {
  readonly frame: Frame<WorkshopState>;
  readonly measures: PromotionMeasures;
  /** How many delayed jobs are drawn. */
  readonly shown: number;
}

/** What the workshop adds to the scene: arrows wherever there are no jobs yet, the schedule, and a retry's way back. */
export function Signs({ frame: { keys, state }, measures, shown }: SignsProps): ReactNode {
  const { width, isNarrow } = useStage();
  const { slots, axis, underside, set } = measures;
  const { worker } = set;
  const app = measures.producer!;
  const isEmpty = (...parts: Part[]): boolean => parts.every((part) => jobsOf(keys, part).length === 0);
  const delayed = jobsOf(keys, 'delayed');
  const isRetrying = isEmpty('active') && delayed.length > 0 && delayed[0] === state.lastFailed;
  const hasRetryLanded = useLanded(isRetrying);
  const wasEmpty = useLanded(isEmpty('delayed'));
  const [schedule] = keys.sortedSet(MAIL.repeat);
  const calendarWidth = isNarrow ? 47 : 84;
  const [top, reach] = [underside + 5, isNarrow ? 36 : 70];
  const ready = { x: (slots(0) + app.x) / 2, y: top + reach / 4 + 20 };

  /** Both ways in lead to the whole line, because a job's priority decides which key it joins. */
  function drawWayIn(x: number, text: string, tone: Tone): ReactNode {
    const side = Math.sign(ready.x - x);
    const turn = { x: x + 16 * side, y: ready.y };
    return (
      <>
        <Path d={`M${x},${top}V${turn.y - 16}q0,16 ${16 * side},16`} tone={tone} dashed instant />
        <Arrow from={turn} to={{ ...ready, x: ready.x - 28 * side }} tone={tone} dashed />
        <Label x={x + 10 * side} y={turn.y - 24} anchor={side > 0 ? 'start' : 'end'} tone={tone}>
          {text}
        </Label>
      </>
    );
  }

  return (
    <div aria-hidden="true">
      {wasEmpty && (
        <Arrow from={{ x: app.x - reach, y: axis - 16 }} to={{ x: slots(0.5), y: axis - 16 }} tone="due" dashed />
      )}
      {wasEmpty && isEmpty('delayed') && (
        <Label x={app.x - reach - 4} y={axis - 38} anchor="end" tone="due">
          send later
        </Label>
      )}
      {isEmpty('wait', 'prioritized', 'active') && !isRetrying && (
        <>
          {drawWayIn(slots(0) / 2 + reach / 2, 'when due', 'due')}
          {drawWayIn(app.x, 'send now', 'muted')}
          <Label x={ready.x} y={ready.y - 9} anchor="middle" tone="ink" strong>
            ready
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
