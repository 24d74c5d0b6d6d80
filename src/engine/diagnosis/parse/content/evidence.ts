import type { ScoredMember } from '#engine/redis/index.ts';
import { areCounts, countedPart } from '../fields.ts';
import type { Content } from '../paste.ts';
import { isCode } from '../prose.ts';
import { MIN_LARGE_SCORE } from '../score.ts';
import { areMostly } from '../value.ts';

/** Quoted or typed elements in redis-cli's numbered format, a typed scalar, or RESP. */
const REDIS_OUTPUT = /^\s*(?:(?:\d+[)~#] +)+["(]|\((?:empty|nil|integer|double)|\*\d+$)/;
/** A counter, a name with a number, a UUID or hash, a scheduler's job, or a serialised job. */
const JOB_ID = /^(?:\d+|(?:[a-z][\w-]*[-_:]|[a-z]|job)\d+|[\da-f-]{16,64}|repeat:\S+|\{"\w+":.*)$/i;
const QUEUE_KEY = /^[^'"]+:(?:wait|active|delayed|prioritized|completed|failed|meta|events|id)$/;
/** Unlike `name`, `delay` or `concurrency`, these fields are unlikely in code and configuration. */
const STATE_FIELDS =
  `opts opts.maxLenEvents paused isPaused processedOn finishedOn failedReason attemptsMade atm jid`.split(' ');
/** A parent’s unfinished children: job keys, an empty list, or the placeholder in a redacted copy. */
const CHILDREN = /^(?:\["[^":]*:[^"]+:|\[\]$|\(removed\)$)/;
const SETTING = /^(?:[A-Z]+_[A-Z_]+|port|databases|maxclients)$|(?:memory|[a-z_.-][bB]ytes|[_.-](?:size|limit|len))$/;
/** Syntax that pairs members with scores deliberately, unlike `port 6379`, `retries: 3` or `[worker] job 17`. */
const EXPLICIT_PAIRS =
  /^(?:=>? |\{:ok, )?(?:\[(?![\w ./:-]+\] +\w)|[("]|array\b|[^\s{]+$)|^[^{(]*(?:[\t|│─]|[,;](?! [a-z]))|\bscores?\b/i;
/** Consecutive tags at the start of a log line: `[15][info]`. */
const LOG_TAGS = /^(?:\[[\w :./+-]+\] ?){2}/;

/**
 * Whether text that came without a command is recognisably Redis data. The format parsers are lenient, and would
 * otherwise turn code, configuration and word lists into ids and scores.
 * @param firstLine the first line of the text that was parsed
 */
export function isRedisData(content: Content, firstLine: string): boolean {
  const start = firstLine.slice(0, 500).trim();
  if (REDIS_OUTPUT.test(start)) return true;
  // Client errors list the failed command's arguments.
  if (/^["']?args\b/.test(start)) return false;
  if ((content.kind === 'members' || content.kind === 'value') && LOG_TAGS.test(start)) return false;
  switch (content.kind) {
    case 'members':
      return !isCode(start) && areIdsOrKeys(content.members, start);
    case 'scored':
      return areSetEntries(content.entries, start);
    case 'fields':
      return isQueueState(content.fields);
    case 'nothing':
      return /^(?:=>? )?(?:\[\]?$|\{\}$|\[ ?\[|\{"result")/.test(start);
    case 'value':
      // A number among a call's arguments or after a metric's labels is not a reply.
      return !isCode(start) && !/^[\w.]+[({]/.test(start);
    default:
      return true;
  }
}

function areIdsOrKeys(members: readonly string[], start: string): boolean {
  const isFragment = /^'|^".*,$/.test(start);
  const isSetting = /^["']?(?:ports?|backoff|delays|retries)\b/i.test(start);
  // Logs put ids in brackets after a name: `sshd[412]`.
  const isSubscript = members.length === 1 && /\w\[([\w-]+)\]/.exec(start)?.[1] === members[0];
  if (isFragment || isSetting || isSubscript) return false;
  return areMostly(members, (member) => JOB_ID.test(member)) || areKeys(members);
}

/** Whether these are key names, at least one of which belongs to a queue. */
const areKeys = (members: readonly string[]): boolean =>
  members.some((member) => QUEUE_KEY.test(member)) && areMostly(members, (member) => member.includes(':'));

function areSetEntries(entries: readonly ScoredMember[], start: string): boolean {
  if (isCode(start) && !/[[{]/.test(start)) return false;
  if (areMostly(entries, isJobCount)) return false;
  if (EXPLICIT_PAIRS.test(start) && !isCode(start) && !/^[\w.-]+=|^"[^"]*":/.test(start)) return true;
  const isAligned = /^[^\s:=]\S*(?<![:=]) {2,}\S+$/.test(start);
  if (isAligned && !entries.some(({ member }) => SETTING.test(member))) return true;
  return 2 * entries.filter(isPlausible).length >= entries.length;
}

/** Whether the entry is really a count in an unsupported layout, such as `Jobs waiting: 14,900`. */
const isJobCount = ({ member, score }: ScoredMember): boolean =>
  score < MIN_LARGE_SCORE && member.split(/[ _]/, 3).some(countedPart);

const isPlausible = ({ member, score }: ScoredMember): boolean =>
  score >= MIN_LARGE_SCORE && !SETTING.test(member) && (member.startsWith('{') || member.split(' ', 4).length < 4);

function isQueueState(fields: ReadonlyMap<string, string>): boolean {
  const names = [...fields.keys()];
  if (areCounts(names) || STATE_FIELDS.some((name) => fields.has(name))) return true;
  if (CHILDREN.test(fields.get('unprocessed') ?? '')) return true;
  if (fields.has('timestamp')) return ['id', 'name', 'data', 'delay', 'priority'].some((name) => fields.has(name));
  return fields.has('key') && fields.has('next');
}
