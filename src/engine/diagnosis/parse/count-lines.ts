import { COUNT } from './count.ts';
import { areCounts, countedPart, IS_LIST } from './fields.ts';

const PART = 'waiting-children|waiting|wait|active|completed|delayed|failed|paused|prioritized';
/** BullMQ's own metrics: `bullmq_job_count{queue="mail", state="waiting"} 5`. */
const METRIC = /^bullmq_job_count\{(?=.{1,500}$).*?queue="([^"]*)".*?state="([\w-]+)".*\} (\d\S*)$/;
/** Metrics from Bull exporters: `bull_queue_waiting{prefix="bull",queue="mail"} 5`. */
const NAMED_METRIC = new RegExp(String.raw`^(?=\w+\{.{0,500}queue(?:_name)?="([^"]*)")\w+_(${PART})\{.*\} (\d\S*)$`);
/** Key sizes from redis_exporter and `redis-cli --bigkeys`, excluding sizes in bytes. */
const SIZED = new RegExp(
  String.raw`^(?:redis_key_size\{.{0,200}key="|(?:\[[\d.]+%\] )?Biggest +(?:list|zset) +found (?:so far )?['"*]{1,4})([^"']{1,200}):(${PART})(?:"\} |['"*]{1,4} (?:has|with) )(\d\S*)(?: items| members|$)`,
);
/** A key, an optional type and a size: `bull:mail:wait 3`, `bull:mail:delayed zset 12`. */
const KEY = new RegExp(
  String.raw`^[\s|\x60]*([\w{][^\s"',]{0,200}):(${PART})[^\w"']{1,9}(?:(?:list|zset)\W{1,9})?(?<![~≈<≤≥$£€])(${COUNT})(?!\S)`,
);
/** Counts in a log line: `mail: waiting=3 active=0`, `Waiting: 3 | Active: 0` or `3 waiting, 0 active`. */
const NAMED = new RegExp(String.raw`(?<![\w:-])(?<part>${PART})(?: jobs)? ?(?:=>|[:=]) *"?(?<count>${COUNT})`, 'gi');
const NUMBERED = new RegExp(
  String.raw`(?<![\w.:-]|\d[,'’])(?<count>${COUNT}) (?:jobs? )?(?<part>${PART})(?![\w-]| ?=)`,
  'gi',
);
/** What else a log line can say about a state: a flag, a placeholder, or digits of another script. */
const NOT_COUNTED = new RegExp(
  String.raw`(?<![\w:.-])([\w.-]+\.)?(is_?paused|${PART}) ?(?:=>|[:=]) *"?(true|false|yes|no|n/a|nan|unknown|[^\P{Nd}\d]+)(?!\w)`,
  'giu',
);
/** The word before the counts. */
const WORD = /([\w.-]*[a-z][\w.-]*)\W{1,3}$/i;
/** The key of a `key=value` field that ends just before the counts. */
const LAST_KEY = /^(?:.*[\s,;:|<[\]("'])?([\w.@-]+)=(?!>)(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^\s"'|\]]+|(?= ))\W{1,3}$/;
const QUEUE_KEY = /^name$|(?:^q|queue)[_.-]?(?:name|id|key|type|label)?$/i;
/** `queue=mail` or `queue="Send Email"`. An unquoted value needs a letter, because `queue=12` is probably a length. */
const QUEUE_FIELD =
  /(?<![\w.-])queue(?:_?name)?=(?:"([^":]+)"|'([^':]+)'|(?=\S*\p{L})([\p{L}\p{M}\w./-]+)(?![^\s,;|)\]]))/giu;
/** A cheap test that rules out most pastes. */
const ANYWHERE = new RegExp(
  String.raw`(?:${PART})(?:(?: jobs)?(?:[^\w"']{1,9}(?:(?:list|zset)\W{1,9})?|"\} |\W{1,4}(?:has|with) )\d|\{|(?<=\d.{0,15} (?:${PART})))`,
  'i',
);
/** Lines that belong to an object literal or a reply, or are too long to be log messages. */
const IS_OTHER = /[{}]|,\s*$|^\(integer\)|^.{500}/;

/** In `waiting 3 active 0`, the 3 is not the number of active jobs. */
const NAME_FIRST = new RegExp(String.raw`^\D*\b(?:${PART}) +\d.*\b(?:${PART}) +${COUNT}\W*$`, 'i');

type LoggedCounts = Readonly<{ word: string; queue?: string; fields: readonly string[][] }>;

/** Rewrites job counts as commands with replies, or as JSON. Returns the replacement lines by line index. */
export function rewriteCountLines(lines: readonly string[]): ReadonlyMap<number, readonly string[]> {
  const found = new Map<number, readonly string[]>();
  if (!ANYWHERE.test(lines.join('\n'))) return found;
  const logged = new Map<number, LoggedCounts>();
  for (const [at, line] of lines.entries()) {
    const [, key, part, count] = [KEY, METRIC, NAMED_METRIC, SIZED].map((form) => form.exec(line)).find(Boolean) ?? [];
    const known = part && countedPart(part);
    if (known) {
      const name = `${key!.includes(':') ? key : `bull:${key}`}:${known}`;
      found.set(at, [`${IS_LIST.test(name) ? 'LLEN' : 'ZCARD'} "${name}"`, `(integer) ${count}`]);
    } else if (!IS_OTHER.test(line) && !NAME_FIRST.test(line)) {
      const counts = readLogLine(line);
      if (counts) logged.set(at, counts);
    }
  }
  // The leading word is taken as a queue name only if it varies between lines.
  const areQueues = new Set(Array.from(logged.values(), ({ word }) => word)).size > 1;
  for (const [at, { word, queue = areQueues && word, fields }] of logged) {
    // An object would drop a repeated field, which may be another queue's count.
    const pairs = queue ? [['queue', queue], ...fields] : fields;
    found.set(at, [`{${pairs.map(([name, value]) => `"${name}":${JSON.stringify(value)}`).join(',')}}`]);
  }
  return found;
}

/** Reads a log line's states, any word before them that could name a queue, and its `queue=` field if it has just one. */
function readLogLine(line: string): LoggedCounts | undefined {
  const [named, numbered] = [[...line.matchAll(NAMED)], [...line.matchAll(NUMBERED)]];
  const others = named.length > 0 || numbered.length > 1 ? [...line.matchAll(NOT_COUNTED)] : [];
  const isNamed = named.length > 1 || (others.length > 0 && /^waiting/i.test(named[0]?.[0] ?? ''));
  const counts = isNamed ? named : numbered;
  if (!isNamed && counts.length < 2) return undefined;
  // `worker.paused` says nothing about the queue.
  const own = others.filter(([, owner = '']) => !/(?:worker|consumer|processor|scheduler)(?!.*queue)/i.test(owner));
  const fields = counts.map(({ groups }) => [groups!['part']!, groups!['count']!]);
  fields.unshift(
    ...own.flatMap(([, , part, value]) => (fields.some(([name]) => name === part) ? [] : [[part!, value!]])),
  );
  const before = line.slice(0, Math.min(counts[0]!.index, others[0]?.index ?? Infinity));
  const [, word = ''] = WORD.exec(before) ?? [];
  const [queue, another] = Array.from(line.matchAll(QUEUE_FIELD), (match) => match.slice(1).join(''));
  if (!areCounts([word, ...fields.map(([name]) => name!)])) return undefined;
  const [, key] = LAST_KEY.exec(before) ?? [];
  return { word: !key || QUEUE_KEY.test(key) ? word : '', fields, ...(queue && !another && { queue }) };
}
