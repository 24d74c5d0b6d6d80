const LOG_PREFIX = '2026-01-30T21:00:00.123Z [worker] ERROR job failed: ';
const WIDTHS = Array.from({ length: 71 }, (_, index) => 30 + index);

const colour = (text: string): string => `\u001B[1;31m${text}\u001B[0m`;
const wrapWords = (text: string, width: number, indent = ''): string =>
  text.replace(new RegExp(`(.{1,${width}})(?: |$)`, 'g'), `$1\n${indent}`);
const wrapColumns = (text: string, width: number): string => text.replace(new RegExp(`.{${width}}`, 'g'), '$&\n');

/** The ways that an error changes between a log and the clipboard. Each gives several copies. */
export const COPIED_FORMS: Readonly<Record<string, (error: string) => string[]>> = {
  'with unusual spaces': (error) =>
    ['\u00A0', '\u202F', ' \u200B', '  ', '&nbsp;'].map((space) => error.replaceAll(' ', space)),
  'in another letter case': (error) => [error.toLowerCase(), error.toUpperCase()],
  'late in a long line': (error) => [
    `${LOG_PREFIX}payload=${'item,'.repeat(5000)} ${error}`,
    JSON.stringify({ msg: `${'item '.repeat(5000)}\n${error}` }),
  ],
  'with colours': (error) =>
    ['\u001B', '', '^[', '\\x1b', '\\033', '#033'].map((escape) => colour(error).replaceAll('\u001B', escape)),
  'with colours inside JSON': (error) =>
    [colour(error), error.replace(/\S+/g, colour), JSON.stringify({ msg: colour(error) })].map((log) =>
      JSON.stringify({ log: `${log}\n`, stream: 'stderr' }),
    ),
  'wrapped between words': (error) =>
    WIDTHS.flatMap((width) => ['', '    '].map((indent) => wrapWords(LOG_PREFIX + error, width, indent))),
  'wrapped by a terminal': (error) =>
    WIDTHS.map((width) => wrapColumns(LOG_PREFIX + error, width)).flatMap((text) => [
      text,
      text.replaceAll(/ *\n/g, '\r\n'),
    ]),
  'in wrapped JSON': (error) =>
    WIDTHS.map((width) => wrapColumns(JSON.stringify({ level: 50, queue: 'mail', err: { message: error } }), width)),
};
