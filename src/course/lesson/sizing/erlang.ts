/** The Erlang C model: random arrivals and exponentially distributed durations. A slot runs one job at a time. */

export interface Traffic {
  readonly jobsPerMinute: number;
  /** The average, in seconds. */
  readonly duration: number;
}

export const MAX_SLOTS = 100_000;
/** The share of jobs that may wait for longer than the target. */
const LATE_SHARE = 0.05;

/** How many slots the traffic keeps busy on average. */
export const loadOf = ({ jobsPerMinute, duration }: Traffic): number => (jobsPerMinute * duration) / 60;

/** Erlang B for `slots`, from its value for one slot fewer. Unlike the formula with factorials, it can't overflow. */
const nextBlocked = (blocked: number, slots: number, load: number): number =>
  (load * blocked) / (slots + load * blocked);

function waitFrom(blocked: number, slots: number, traffic: Traffic): number {
  const load = loadOf(traffic);
  if (slots <= load) return Infinity;
  const chanceOfWaiting = (slots * blocked) / (slots - load + load * blocked);
  return chanceOfWaiting <= LATE_SHARE
    ? 0
    : (Math.log(chanceOfWaiting / LATE_SHARE) * traffic.duration) / (slots - load);
}

/** The 95th-percentile wait in seconds, or Infinity if the slots can't keep up. */
export function waitAt95(slots: number, traffic: Traffic): number {
  let blocked = 1;
  for (let n = 1; n <= slots; n++) blocked = nextBlocked(blocked, n, loadOf(traffic));
  return waitFrom(blocked, slots, traffic);
}

/** The fewest slots with which 95% of jobs start within `target` seconds; undefined if that is over `MAX_SLOTS`. */
export function fewestSlots(traffic: Traffic, target: number): number | undefined {
  for (let slots = 1, blocked = 1; slots <= MAX_SLOTS; slots++) {
    blocked = nextBlocked(blocked, slots, loadOf(traffic));
    if (waitFrom(blocked, slots, traffic) <= target) return slots;
  }
  return undefined;
}

/** The seconds that the spare slots need to run `backlog` jobs, while the others keep up with new arrivals. */
export const timeToClear = (backlog: number, slots: number, traffic: Traffic): number =>
  (backlog * traffic.duration) / (slots - loadOf(traffic));
