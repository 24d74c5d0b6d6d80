import { MAIL } from '#emq/keys.ts';
import { fireTime, SCORES_PER_MS, unpackPrioritized } from '#emq/scores.ts';
import type { KeyView } from '#replay/index.ts';
import { priorityTone, type Tone } from '#ui/drawing/index.ts';
import { clockTime } from '#ui/words.ts';
import type { LaneName } from './stop.ts';

/** A member, hash field or counter as the tour draws it. */
export interface Card {
  readonly member: string;
  readonly name: string;
  readonly detail?: string | undefined;
  readonly tone?: Tone;
}

const TIME_FIELDS = new Set(['timestamp', 'processedOn']);

/** A key's contents, with the job that is served next first. */
export function cardsOf(
  keys: KeyView,
  key: string,
  lane: LaneName,
  hashFields: readonly string[],
  isNarrow: boolean,
): readonly Card[] {
  if (lane === 'pc') return [{ member: 'pc', name: keys.string(key) ?? '0', tone: 'arrival' }];
  if (lane === 'hash') {
    const hash = new Map(keys.hash(key));
    return hashFields
      .filter((name) => hash.has(name))
      .map((name) => ({
        member: name,
        name,
        detail: TIME_FIELDS.has(name) ? clockTime(Number(hash.get(name))) : hash.get(name),
      }));
  }
  return [
    ...keys.list(key).toReversed().map(jobCard),
    ...keys.sortedSet(key).map(({ member, score }) => scoredCard(lane, member, score, isNarrow)),
  ];
}

/** Shortens a scheduled run's id, `repeat:NAME:TIME`. */
export function jobCard(member: string): Card {
  const [, scheduler, time] = member.split(':');
  return time ? { member, name: `${scheduler} run`, detail: clockTime(Number(time)) } : { member, name: member };
}

/** A job that began in `prioritized` keeps its priority's colour wherever the script moves it. */
export function startingTone(start: KeyView, job: string): Tone | undefined {
  const entry = start.sortedSet(MAIL.prioritized).find(({ member }) => member === job);
  return entry && priorityTone(unpackPrioritized(entry.score).tier);
}

function scoredCard(lane: LaneName, member: string, score: number, isNarrow: boolean): Card {
  if (lane === 'marker') return { member, name: 'wake up', detail: score === 0 ? 'now' : clockTime(Math.floor(score)) };
  if (lane === 'repeat') return { member, name: member, detail: clockTime(score) };
  if (lane === 'delayed') {
    const slot = score % SCORES_PER_MS;
    return { ...jobCard(member), detail: clockTime(fireTime(score)) + (slot ? ` +${slot}` : ''), tone: 'due' };
  }
  const { tier, arrival } = unpackPrioritized(score);
  const detail = `${isNarrow || tier > 99 ? '' : 'priority '}${tier} · arrival ${arrival}`;
  return { member, name: member, detail, tone: priorityTone(tier) };
}
