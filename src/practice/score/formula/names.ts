/** Recognises the ways in which code reads a value, such as `job.priority`, `$job['at']` or `time.Now().Unix()`. */
import { code } from '#lib/words.ts';

const WORD = String.raw`[\p{ID_Start}_$](?:[\p{ID_Continue}$.]|(?<=\.)#)*`;
const ARGUMENT = String.raw`[\w$'":.]`;
const STEP = [
  String.raw`(?:->|::|\?\.|(?<=[)\]])\.)${WORD}`,
  String.raw`\[${ARGUMENT}+\]`,
  String.raw`\(${ARGUMENT}*\)(?=\.|->)`,
  String.raw`\(\)`,
  String.raw`(?<=microtime|toEpochSecond|\.get)\(${ARGUMENT}+\)`,
].join('|');

/** The source of a regular expression that matches one variable, with any fields, subscripts and getters. */
export const NAME = String.raw`(?:new (?=Date))?@?${WORD}(?:${STEP})*`;

export type TimeUnit = 'seconds' | 'fractional-seconds' | 'milliseconds' | 'microseconds' | 'nanoseconds';

const CLOCKS: readonly (readonly [RegExp, TimeUnit])[] = [
  [/(?:\.UnixNano|\btime_ns)\(\)$/, 'nanoseconds'],
  [/\.UnixMicro\(\)$/, 'microseconds'],
  [
    /(?:^Date\.now|\.UnixMilli|\.currentTimeMillis|\.toEpochMilli|[.>](?:getTime|getTimeInMillis|getTimestampMs))\(\)$/,
    'milliseconds',
  ],
  [/\btime\.time\(\)$|\.timestamp\(\)$|^microtime\(true\)$|^Time\..+\.to_f$/, 'fractional-seconds'],
  [
    /(?:^os\.time|\.[Uu]nix|\.getEpochSecond|->getTimestamp)\(\)$|\.toEpochSecond\(.*\)$|(?:now\(\)|_at|At)->timestamp$|^Time\..+\.to_i$/,
    'seconds',
  ],
];

/** Returns the unit of a well-known clock call, such as `time.time()`. */
export const unitOfClock = (name: string): TimeUnit | undefined => CLOCKS.find(([call]) => call.test(name))?.[1];

const LOCAL_CLOCK = /(?:nanoTime|monotonic|monotonic_ns|perf_counter|performance\.now|hrtime.*|os\.clock)\(\)$/;
const DOTNET_CLOCK = /^DateTime(?:Offset)?\.(?:Utc)?Now(?!\.ToUnix)|Tick(?:s|Count\d*)$|_ticks$/;
const CLOCK_PARTS = [
  /\.(?:get(?:UTC)?Milliseconds\(\)|getNano\(\)|[un]sec|microsecond)$/,
  /(?:\bDate\(.*\)|\bnow(?:\(.*\))?)(?:\.|->)(?:get(?:UTC)?(?:Second|Minute|Hour)s?\(\)|sec|second|min|minute|hour)$/,
];
const GETTER = /^time\(\)$|[.>](?:get\w*|ordinal|incrementAndGet|(?:int|long|double)Value)\([^()]*\)$|[^)]$/;

/** Says why a call or a field can't be treated as a variable, if it can't. */
export function findCallProblem(name: string): string | undefined {
  if (LOCAL_CLOCK.test(name))
    return `${code(name)} isn’t a Unix time, so its values can’t be compared between machines. Use the wall clock.`;
  if (DOTNET_CLOCK.test(name))
    return `${code(name)} isn’t supported, because .NET’s dates and ticks aren’t Unix times. Use a variable that holds one, such as \`nowMs\`.`;
  if (CLOCK_PARTS.some((part) => part.test(name)))
    return `${code(name)} is only one part of a time, so it wraps around to 0. Use a Unix time.`;
  if (!name.includes('(') || unitOfClock(name) || GETTER.test(name)) return undefined;
  return `${code(name)} isn’t supported. Replace it with a variable, and set that variable’s range.`;
}
