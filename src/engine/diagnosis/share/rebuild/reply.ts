import { formatScore, toBytes, toText } from '#engine/redis/index.ts';
import { serverTime } from '../../facts/model/collect-keys.ts';
import type { Content, PastedReply } from '../../parse/index.ts';
import { matchPattern } from '../../parse/messages/match.ts';
import { shapeOf } from '../../parse/shape.ts';
import { numberIn } from '../../parse/text.ts';
import { writtenBy } from '../../parse/written.ts';
import { argumentRoles, rebuildCommand, withoutClientOptions } from './command.ts';
import { REMOVED, type NumberKind, type Policy } from './policy.ts';

const UNANSWERED: Content = { kind: 'unanswered' };
const KEY_TYPE = /^(?:none|string|list|set|zset|hash|stream)$/;
const RETURNS_ID = /^(?:LINDEX|[LR]POP|B?RPOPLPUSH|B?LMOVE)$/;
/** Where an error may start to echo what was typed. */
const ECHO = /(?<![a-z])['"`‘“]|(?<=unknown (?:sub)?command|HELLO option|SETUSER)/i;

/** Returns undefined for a command that no diagnosis uses. If it failed, only its error is kept. */
export function rebuildReply({ command: typed, content, cut }: PastedReply, policy: Policy): PastedReply | undefined {
  const command = withoutClientOptions(typed ?? []);
  const roles = argumentRoles(command, content);
  if (!roles)
    return typed && content.kind !== 'error' ? undefined : { content: rebuildContent(content, [], policy), cut };
  const written = content.kind === 'error' || command === typed ? undefined : writtenBy(command);
  const rebuilt = rebuildContent(written ?? content, command, policy);
  return { command: rebuildCommand(command, roles, rebuilt, policy), content: rebuilt, cut };
}

function rebuildContent(content: Content, command: readonly string[], policy: Policy): Content {
  const verb = command[0]?.toUpperCase() ?? '';
  const key = command[1];
  if (content.kind === 'error') return { kind: 'error', message: rebuildError(content.message, policy) };
  if (verb === 'TIME') return rebuildTime(content, policy);
  switch (content.kind) {
    case 'scored':
      return {
        kind: 'scored',
        entries: content.entries.map(({ member, score }) => ({
          member: policy.id(member, key),
          score: policy.score(score, key),
        })),
      };
    case 'members': {
      const members =
        verb === 'KEYS' || verb === 'SCAN'
          ? content.members.filter((name) => policy.includesKey(name)).map((name) => policy.key(name))
          : content.members.map((member) => policy.id(member, key));
      // An empty list would claim that nothing exists.
      return members.length === 0 && content.members.length > 0 ? UNANSWERED : { kind: 'members', members };
    }
    case 'fields':
      return {
        kind: 'fields',
        fields: new Map(Array.from(content.fields, ([name, value]) => policy.field(name, value, key))),
      };
    case 'value': {
      const value = rebuildValue(content.value, command, policy);
      return value === undefined ? UNANSWERED : { kind: 'value', value };
    }
    default:
      return { kind: content.kind };
  }
}

function rebuildValue(value: string, command: readonly string[], policy: Policy): string | undefined {
  const [name = '', key = '', field = ''] = command;
  const verb = name.toUpperCase();
  if (verb === 'GET' || verb === 'SET') return policy.value(value, key);
  if (verb === 'HGET') return policy.field(field, value, key)[1];
  if (verb === 'TYPE') return KEY_TYPE.test(value) ? value : REMOVED;
  if (RETURNS_ID.test(verb)) return policy.id(value, key);
  const number = numberIn(verb === 'XREVRANGE' ? value.split('-', 1)[0]! : value);
  if (number === undefined) return undefined;
  const as = (kind: NumberKind): string | undefined => policy.number(number, kind)?.toString();
  if (verb === '' || verb === 'ZSCORE') return formatScore(policy.score(number, key));
  if (verb === 'XREVRANGE') return as('time')?.concat('-0');
  if (shapeOf(command) === 'count') return as(verb.endsWith('TTL') ? 'duration' : 'count');
  return undefined;
}

function rebuildTime(content: Content, policy: Policy): Content {
  const now = serverTime(content);
  const time = now === undefined ? undefined : policy.number(now, 'time');
  if (time === undefined) return UNANSWERED;
  return { kind: 'members', members: [Math.floor(time / 1000), (time % 1000) * 1000].map(String) };
}

/** A known error is written in the table’s words, so that it loses any hosts, keys and arguments. */
function rebuildError(message: string, policy: Policy): string {
  const match = matchPattern(message);
  return match ? match.wording : toText(policy.text(toBytes(message.split(ECHO, 1)[0]!.trim()))) || REMOVED;
}
