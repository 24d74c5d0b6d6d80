import { CronExpressionParser } from 'cron-parser';

/**
 * The first slot of a cron pattern after a moment, as bullmq's workers compute it (`defaultRepeatStrategy`). cron-parser is
 * large: a page fetches this file when a reader asks for something that only it can say.
 * @param after in Unix ms
 * @param tz whose clock the pattern goes by, such as `Europe/Berlin`; left out, that of this process
 * @returns Unix ms
 * @throws {Error} for what is no pattern, or no time zone
 */
export function nextSlot(pattern: string, after: number, tz?: string): number {
  const options = { currentDate: new Date(after), ...(tz && { tz }) };
  return CronExpressionParser.parse(pattern, options).next().getTime();
}
