/** Where the claimed jobs sit in the worker's tray. */
import { JOB_SIZE, labelSize, shorten, type JobLook } from '../../cast/index.ts';
import type { Point } from '../../types.ts';
import type { Measures } from './measures.ts';
import type { ClaimedJob } from './types.ts';

export const SEATS = 6;
/** Below this width of one seat, in px, the tray has two rows of small jobs, which read like text. */
const MIN_SEAT = 76;

/** The part of the tray that the worker and its labels take, in px. */
export const workerWidth = ({ isNarrow, width }: Measures): number => (isNarrow ? (width < 350 ? 53 : 66) : 100);

/** Where the worker stands in its tray, and its size. */
export function placeWorker(measures: Measures): Point & { readonly scale: number } {
  const { tray, isNarrow } = measures;
  return {
    x: tray.x + workerWidth(measures) / 2,
    y: tray.y + tray.height - (isNarrow ? 35 : 38),
    scale: isNarrow ? 0.6 : 0.7,
  };
}

/** The point at which a job stands in a seat, and how it looks there. */
export function findSeat(
  index: number,
  measures: Measures,
): Point & Pick<JobLook, 'scale' | 'side'> & { readonly room: number } {
  const { tray } = measures;
  const [left, room] = [tray.x + workerWidth(measures), tray.width - workerWidth(measures) - 2];
  if (room / SEATS >= MIN_SEAT)
    return {
      x: left + ((index + 0.5) * room) / SEATS,
      y: tray.y + tray.height - 7,
      scale: 0.86,
      room: room / SEATS - 4,
    };
  const columns = SEATS / 2;
  const pitch = room / columns;
  const scale = pitch < 92 ? 0.36 : 0.48;
  const size = JOB_SIZE.width * scale;
  return {
    x: left + (index % columns) * pitch + size / 2,
    y: tray.y + (tray.height * (index < columns ? 1 : 3)) / 4 + size / 2,
    scale,
    side: 'right',
    room: pitch - size - 4,
  };
}

/** Seats the newest claimed jobs. When they do not all fit, the first seat is left for a count of the rest. */
export function seatJobs(
  claimed: readonly ClaimedJob[],
  measures: Measures,
): (Point & { readonly job: ClaimedJob; readonly look: JobLook })[] {
  const shown = claimed.length > SEATS ? claimed.slice(1 - SEATS) : claimed;
  return shown.map((job, index) => {
    const { x, y, room, ...seat } = findSeat(index + Number(shown !== claimed), measures);
    const label = shorten(job.member, room, labelSize(measures.isNarrow));
    return { job, x, y, look: { ...seat, state: job.state, detail: job.detail, label } };
  });
}
