import { JOB, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';

export const HOURS = 6;

/** Functions take an hour's index on the timeline. */
export interface Layout {
  readonly delayed: Rect;
  readonly worker: Rect;
  readonly entry: (hour: number) => Rect;
  readonly job: (hour: number) => Rect;
  readonly run: (hour: number) => Rect;
  /** Where arrows meet a job and a run. */
  readonly jobPort: (hour: number, offset: number) => Point;
  readonly runPort: (hour: number, offset: number) => Point;
}

/** Time runs across the stage, or down it on a phone. */
export function layOut({ width, height, isNarrow }: StageSize): Layout {
  if (isNarrow) {
    const lane = width * 0.37;
    const y = (hour: number): number => 80 + (hour * (height - 78)) / HOURS;
    const card = { width: lane - 14, height: JOB.height };
    return {
      delayed: { x: 0, y: 40, width: lane, height: height - 40 },
      worker: { x: width - lane, y: 40, width: lane, height: height - 40 },
      entry: () => ({ x: 0, y: 0, width, height: 30 }),
      job: (hour) => ({ x: 7, y: y(hour), ...card }),
      run: (hour) => ({ x: width - lane + 7, y: y(hour), ...card }),
      jobPort: (hour, offset) => ({ x: lane - 4, y: y(hour) + 22 + offset }),
      runPort: (hour, offset) => ({ x: width - lane + 4, y: y(hour) + 22 + offset }),
    };
  }
  const pitch = (width - 100) / HOURS;
  const x = (hour: number): number => 96 + (hour + 0.5) * pitch;
  const card = { width: Math.min(pitch - 6, JOB.width), height: 52 };
  return {
    delayed: { x: 0, y: 56, width, height: 92 },
    worker: { x: 0, y: 220, width, height: 92 },
    entry: (hour) => ({ x: Math.min(x(hour) - 92, width - 184), y: 4, width: 184, height: 30 }),
    job: (hour) => ({ x: x(hour) - card.width / 2, y: 76, ...card }),
    run: (hour) => ({ x: x(hour) - card.width / 2, y: 240, ...card }),
    jobPort: (hour, offset) => ({ x: x(hour) + offset, y: 133 }),
    runPort: (hour, offset) => ({ x: x(hour) + offset, y: 236 }),
  };
}
