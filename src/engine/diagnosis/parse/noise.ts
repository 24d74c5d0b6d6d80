import { isDate } from './clock.ts';

const NOISE = [
  // Blank lines, code fences and ellipses.
  String.raw`$`,
  '```|`$|</?(?:details|summary|pre|code)>',
  '~~~',
  String.raw`\{(?:noformat|code)[^}]*\}$`,
  String.raw`[[(<]?(?:\.{3}|…)[\])>]?$`,
  // Durations and status replies.
  String.raw`\(\d+\.\d+s\)$`,
  '(?:OK|QUEUED|PONG)$',
  // Headings in a transcript of several clients.
  String.raw`(?:#+|--|//) ?(?:[Cc]lient|[Tt]erminal|[Ss]ession) [A-Z\d]:?$`,
  // Prometheus metadata.
  String.raw`(?:# )?(?:HELP \w+_\w+ |TYPE \w+ (?:gauge|counter|histogram|summary)$)`,
  // Progress and summary lines from --bigkeys.
  String.raw`\[\d\d\.\d\d%\] |Biggest +\w+ +found |\d+ \w+ with \d+ \w+ \(|-{8} summary `,
  // Notices from redis-cli, Docker, kubectl, pagers and shells.
  String.raw`(?:\w+: )?(?:[Ww]arning|WARNING): |WARN\[\d+\] |time="[^"]*" level=|\[sudo\] |Pseudo-terminal |AUTH failed|Defaulted container|Unable to use a TTY|the input device is not a TTY|-> Redirected to |--More--|\(END\)|\^C|> ?$|(?:exit|quit)$`,
];
const PATTERN = new RegExp(String.raw`^\s*(?:${NOISE.join('|')})`);

/** Whether a line can be skipped without telling the reader. */
export const isNoise = (line: string): boolean => PATTERN.test(line) || isDate(line);
