/** What a search of two pollers found. It crosses the sandbox's boundary, so it has a schema. */
import * as v from 'valibot';

const text = v.pipe(v.string(), v.maxLength(2000));

export const raceReportSchema = v.object({
  /** How many orders of commands came out right. */
  orders: v.pipe(v.number(), v.minValue(0)),
  /** Texts may contain `code` in backticks. */
  failure: v.optional(v.object({ text, steps: v.pipe(v.array(text), v.maxLength(100)) })),
});

export type RaceReport = v.InferOutput<typeof raceReportSchema>;
