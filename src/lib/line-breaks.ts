/** Text that is hard to read if a line breaks inside it. */

/** A number and its unit's symbol, such as `13 s`. The whole match is also its only group, for `split`. */
export const NUMBER_WITH_UNIT = /(\b\d+ (?:ms|µs|s|min|h|kB|MB)\b)/g;

/** Whether some code is a cron pattern that is short enough to fit on any line. */
export const isShortCronPattern = (code: string): boolean => /^(?:[\d*/,-]{1,4} ){4}[\d*/,-]{1,4}$/.test(code);
