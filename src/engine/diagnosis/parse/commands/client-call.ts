import { isRedisCommand, toBytes } from '#engine/redis/index.ts';
import { unescaped } from '../text.ts';

const CALL = /[\w)\]](?:\.|->|::)(\w+)!?\((.*)$/;
/** REST APIs take a command as a URL path or a posted array: `curl https://…/lrange/bull:mail:wait/0/-1`. */
const REQUEST = /\bcurl\b.*?(?:https?:\/\/[^/\s]+\/(\w+\/[^\s"'?]+)|\[([^\]]+)\])/;
/** Matches arguments that start with a literal key. */
const LITERAL_KEY = /^\s*(?:\w+=)?\[?[bfru]?["'`]/i;
/** A string, or a number that isn’t part of an expression such as `Date.now() * 4096`. */
const ARGUMENT =
  /"([^"\\]*(?:\\.[^"\\]*)*)"|'([^'\\]*(?:\\.[^'\\]*)*)'|`([^`]*)`|(?<![\w.]|[*/] ?|[\w)] [+-] )([+-]?(?:\d+(?:\.\d+)?|inf))(?![\w.]| ?[*/])/g;
/** The options of ZRANGE, as clients spell them in named arguments. */
const RANGE_OPTIONS = Object.entries({
  BYSCORE: /\bby_?score\W+true|\bby\W+score\b/i,
  BYLEX: /\bby_?lex\W+true|\bby\W+lex\b/i,
  REV: /\b(?:rev|desc)\W+true/i,
});
const WITH_SCORES = /_?with_?scores?$/i;

/**
 * Returns the command behind a client call such as `r.llen("emq:mail:wait")`. The result is empty if the key is a
 * variable, and undefined if the line has no such call.
 */
export function parseClientCall(line: string): readonly string[] | undefined {
  if (!line.includes('(') && !line.includes('curl ')) return undefined;
  const [, path, posted = ''] = REQUEST.exec(line) ?? [];
  const sent = path?.split('/') ?? parseArguments(posted);
  if (isRedisCommand(sent)) return sent;
  const [, method = '', rest = ''] = CALL.exec(line) ?? [];
  if (method === '') return undefined;
  const words = parseArguments(rest);
  const name = method.replace(WITH_SCORES, '').replaceAll('_', '');
  const [first = ''] = words;
  if (words.length > 1 && first === first.toUpperCase() && isRedisCommand([first])) return words;
  // `console.log(await redis.lrange(…))`, `Redis::connection()->llen(…)`
  if (!isRedisCommand([name])) return parseClientCall(rest);
  if (!LITERAL_KEY.test(rest)) return [];
  const hasScores = WITH_SCORES.test(method) || /(?:with_?scores\W+|-?\d, )true/i.test(rest);
  const options = RANGE_OPTIONS.flatMap(([option, named]) =>
    /^zrange$/i.test(name) && named.test(rest) ? [option] : [],
  );
  return [toBytes(name.toUpperCase()), ...words, ...options, ...(hasScores ? ['WITHSCORES'] : [])];
}

const parseArguments = (args: string): readonly string[] =>
  [...args.matchAll(ARGUMENT)].map(([, double, single, template, number]) =>
    unescaped(double ?? single ?? template ?? number!),
  );
