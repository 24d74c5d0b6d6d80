import { JOB, type Point, type Rect, type StageSize } from '#ui/drawing/index.ts';

export const HOURS = 6;

/** Functions take an hour's index on the timeline. */
export interface Layout {
  readonly delayed: Rect;
  readonly worker: Rect & { readonly inline?: true };
  readonly entry: (hour: number) => Rect;
  readonly job: (hour: number) => Rect;
  readonly run: (hour: number) => Rect;
  /** Where the label of the arrow that leaves a run starts. */
  readonly caption: (hour: number) => Point;
  /** Where arrows meet a job and a run. */
  readonly jobPort: (hour: number, offset: number) => Point;
  readonly runPort: (hour: number, offset: number) => Point;
}

/** Time runs across the stage, or down it on a phone. */
export function layOut({ width, height, isNarrow }: StageSize): Layout {
  if (isNarrow) {
    const lane = width * 0.37;
    const y = (hour: number): number => 86 + (hour * (height - 84)) / HOURS;
    const card = { width: lane - 14, height: JOB.height };
    return {
      delayed: { x: 0, y: 40, width: lane, height: height - 40 },
      worker: { x: width - lane, y: 40, width: lane, height: height - 40, inline: true },
      entry: () => ({ x: 0, y: 0, width, height: 30 }),
      job: (hour) => ({ x: 7, y: y(hour), ...card }),
      run: (hour) => ({ x: width - lane + 7, y: y(hour), ...card }),
      caption: (hour) => ({ x: width / 2 - 18, y: y(hour) + 68 }),
      // The ports are below the middle, to keep clear of the delete icon.
      jobPort: (hour, offset) => ({ x: lane - 1, y: y(hour) + 28 + offset }),
      runPort: (hour, offset) => ({ x: width - lane + 4, y: y(hour) + 28 + offset }),
    };
  }
  const pitch = (width - 136) / HOURS;
  const x = (hour: number): number => 132 + (hour + 0.5) * pitch;
  const card = { width: Math.min(pitch - 7, JOB.width), height: 52 };
  return {
    delayed: { x: 0, y: 56, width, height: 92 },
    worker: { x: 0, y: 224, width, height: 64 },
    entry: (hour) => ({ x: Math.min(x(hour) - 102, width - 204), y: 4, width: 204, height: 30 }),
    job: (hour) => ({ x: x(hour) - card.width / 2, y: 76, ...card }),
    run: (hour) => ({ x: x(hour) - card.width / 2, y: 230, ...card }),
    caption: (hour) => ({ x: x(hour + 0.5) + 8, y: 180 }),
    jobPort: (hour, offset) => ({ x: x(hour) + offset, y: 135 }),
    runPort: (hour, offset) => ({ x: x(hour) + offset, y: 226 }),
  };
}
