import { FREEZE_SECONDS, type Period, type Settings, type Summary } from './simulation.ts';

interface Beat {
  readonly time: number;
  readonly sentence: string;
  readonly isExpiry?: true;
}

const FAULTS = {
  kill: 'Worker A dies, so nothing renews the lock.',
  freeze: 'Worker A freezes, so it can’t renew the lock.',
  sigterm: 'Worker A receives `SIGTERM`, but it keeps working.',
};
/** In seconds. A shorter wait for the next check gets no moment of its own. */
const LONG_WAIT = 15;

/** The time in the `stalled` set that ended with the job's recovery, if there was one. */
export const finalMark = ({ marks, attempts }: Summary): Period | undefined =>
  marks.find(({ to }) => to === attempts[1]?.from);

/** The events of a run that get a moment, in order. */
export function beatsOf({ fault, at }: Settings, run: Summary): Beat[] {
  // The opening run is there for comparison, so it has nothing to play.
  if (fault === 'none') return [];
  const [first, second] = run.attempts;
  const mark = finalMark(run);
  const beats: Beat[] = [{ time: first.from, sentence: 'A new run starts. Worker A takes `invoice` and locks it.' }];
  beats.push({ time: at, sentence: FAULTS[fault] });
  if (fault === 'freeze') beats.push({ time: at + FREEZE_SECONDS, sentence: 'Worker A resumes its work.' });
  if (run.error) beats.push({ time: first.to, sentence: 'Worker A finishes, but its result is rejected.' });
  if (mark) beats.push({ time: mark.from, sentence: 'A check marks every active job, for the next check to look at.' });
  if (second) {
    beats.push(
      { time: first.unlockedAt, sentence: 'The lock expires, but the job stays in `active`.', isExpiry: true },
      // Two moments at one time stop the clock while the job drops to worker B.
      { time: second.from, sentence: 'A check finds the marked job without a lock, and recovers it.' },
      { time: second.from, sentence: 'Worker B runs the job again from the start.' },
    );
    if (fault === 'kill' && second.from - first.unlockedAt > LONG_WAIT) {
      const time = Math.round((first.unlockedAt + second.from) / 2);
      beats.push({ time, sentence: 'Worker B stays idle until the next check.' });
    }
  } else {
    beats.push({ time: first.to, sentence: 'Worker A completes the job and releases the lock.' });
  }
  return beats.toSorted((a, b) => a.time - b.time);
}
