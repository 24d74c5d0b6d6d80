/** Recognises a shell's syntax in a line that Redis would read as data. Anything in quotes is always data. */

/** Why a line that logs in to redis-cli was not run. It follows a colon. */
export const SHELL_ADVICE =
  'Redis would read this redis-cli login as data, and a link would then share it. Keep only the Redis command, or put the data in quotes.';

const QUOTED = /"(?:\\[^]|[^"\\])*"|'(?:\\'|\\(?!')|[^'\\])*'/g;
/** A bound of a lexicographic range often ends in a separator, as in `[user: (user;`. */
const BOUND = /(?<=\s)[[(]\S*/g;
const LOGIN = /\s(?:(?:-a|--pass|--password|--user)[\s=]+\S|-u\s+(?:"|\w+:\/\/))/;
const CLI = /\b(?:redis\d?|valkey|keydb)-cli(?:\.exe)?(?=\s)/;

/** The repetitions inside a word are bounded, so that a long paste takes linear time. */
const SHELL_SYNTAX = [
  LOGIN,
  // An operator at either end of a word, with something after it: `a | b`, `a; b` or `a &&b`.
  /[|;&]\s+\S|\s[|;&]{1,2}[a-z./]/i,
  // Inside a word it is usually data, as in `a|b`, unless a program and its arguments follow.
  /&&\S{1,99}\s+\S|[|;&][a-z./]\S{0,99}\s+(?:--?(?!inf\b)[a-z]|\w{1,99}:\/\/)/i,
  /[|;&](?:\w{1,9}-cli|xargs|grep|awk|sed|tee|jq|npm|npx|curl|sudo|ssh|export)\s+\S/,
  // Windows sets a variable in this way, but a key such as `page=1&sort=new` is data.
  /^set\s+\w+=[^\s|;&<>]*(?:[|;&<>](?!\w+=)|\s+\d?[|;&<>])/i,
  // A redirection ends the line, unlike the operator in `HSET rule op > value 5`.
  /\s[\d&]?(?:>>?|<|<<<?)\s*[a-z"/~.$&][^\s<>]*$/i,
  // A command substitution.
  /\$\(|`[a-z]\S{0,99}\s/i,
  // The fish shell has a `set` too, as in `set -x NAME value`.
  /^set\s+-/,
];

/** Whether a typed line has an operator, a redirection, a substitution or a login option outside its quotes. */
export function hasShellSyntax(line: string): boolean {
  const bare = line.trim().replaceAll(QUOTED, '"').replaceAll(BOUND, '"');
  return SHELL_SYNTAX.some((pattern) => pattern.test(bare));
}

/** Whether a typed line has one of redis-cli's login options outside its quotes. */
export const hasLoginOption = (line: string): boolean => LOGIN.test(line.replaceAll(QUOTED, '"'));

/** Whether a typed line calls redis-cli with a login, outside its quotes. */
export function hasCliLogin(line: string): boolean {
  const bare = line.replaceAll(QUOTED, '"');
  const call = bare.search(CLI);
  return call !== -1 && (LOGIN.test(bare.slice(call)) || bare.includes('REDISCLI_AUTH='));
}
