import type { MomentSpec } from '#engine/replay/index.ts';
import { range, sort } from 'd3-array';
import { JOBS } from './plan.ts';
import type { HerdState } from './scenario.ts';
import { DOWNTIME, lastWave } from './service.ts';

/** How long the first wave takes to watch, how long its crash is held, and how long the later waves take, in ms. */
const [FIRST_WAVE_MS, CRASH_MS, LATER_WAVES_MS] = [3000, 1500, 3500];
/** How many moments the first wave is split into, so that the reader can step through it. */
const STEPS = 5;

/** The moments of a run: the first wave slowly, then every crash and recovery of either service. */
export function momentsOf(state: HerdState): (MomentSpec<HerdState> & { readonly time: number })[] {
  const { delay, compared, plain, jittered } = state;
  const end = lastWave(delay);
  const changes = [...plain.crashes, ...jittered.crashes].flatMap((at) => [at, at + DOWNTIME]);
  const steps = range(STEPS).map((step) => (step * delay) / STEPS);
  const times = sort(new Set([...steps, ...changes])).filter((time) => time < end);
  return times.flatMap((time, index) => {
    const span = (times[index + 1] ?? end) - time;
    const moment = { state: { ...state, now: time }, time };
    if (time < delay) {
      const sentence =
        compared === 0
          ? 'With a jitter of 0, both crowds move as one.'
          : 'Without jitter, the crowd moves as one. With jitter, each job waits a different time.';
      return [{ ...moment, sentence, ms: (FIRST_WAVE_MS * span) / delay }];
    }
    const ms = (LATER_WAVES_MS * span) / (end - delay);
    if (time > delay) {
      return [{ ...moment, sentence: 'A crowd that backs off together comes back together.', ms, skipped: 'sped up' }];
    }
    const sentence = `Without jitter, all ${JOBS} jobs arrive at the same time and crash the service.`;
    return [CRASH_MS, ms].map((held) => ({ ...moment, sentence, ms: held }));
  });
}
