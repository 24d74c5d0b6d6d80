import { runExclusively } from '#engine/runtime/execution.ts';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { Failure } from '../failure.ts';
import { search, SEARCH_LIMITS, type SearchLimits } from '../search.ts';
import { Trial } from '../trial.ts';
import { describeEvents } from './describe-events.ts';
import { PollerRace, RACE_LENGTH, type PollerScenario } from './race-pollers.ts';
import type { RaceReport } from './report.ts';

const NOT_DUE = 2 * RACE_LENGTH;

/** `runs` limits the search, which keeps a check to a few seconds. */
const SCENARIOS: readonly (PollerScenario & Pick<SearchLimits, 'runs'>)[] = [
  { dueTimes: { 'invoice-1': 0, 'invoice-2': NOT_DUE }, secondStart: 0, runs: 150 },
  // The second poller reads a longer list than the first, which breaks a claim on a whole batch.
  { dueTimes: { 'invoice-1': 0, 'invoice-2': 100 }, secondStart: 150, runs: 100 },
  // By now, a poller that starts late or stands by for a while has joined in.
  { dueTimes: { 'invoice-1': 25_000 }, secondStart: 0, runs: 20 },
];

/**
 * Looks for an order of two pollers' commands that charges an invoice twice, early or never.
 * This evaluates the reader's code and is not a sandbox.
 */
export function searchPollers(file: ProgramFile, onProgress?: () => void): Promise<RaceReport> {
  return runExclusively(async () => {
    let orders = 0;
    for (const scenario of SCENARIOS) {
      let race!: PollerRace;
      // oxlint-disable-next-line no-await-in-loop -- trials must not overlap
      const { failed, ...coverage } = await search(
        async (choose) => {
          onProgress?.();
          const trial = new Trial(file, { onProgress });
          try {
            race = new PollerRace(trial, scenario);
            await race.run(choose);
          } finally {
            await trial.close();
          }
        },
        { ...SEARCH_LIMITS, runs: scenario.runs },
      );
      if (failed) {
        const { error } = failed;
        if (!(error instanceof Failure)) throw error;
        const text = [error.message, error.details.explanation].join(' ').trim();
        return { orders, failure: { text, steps: describeEvents(race.events) } };
      }
      orders += coverage.orders;
    }
    return { orders };
  });
}
