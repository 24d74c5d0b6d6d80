import type { KeyView } from '#engine/replay/index.ts';
import { decodeScore, labelJob, toCards, type Card } from '#ui/keys/cards.ts';
import { clockTime } from '#lib/words.ts';
import type { LaneName, TourDefinition } from './stop.ts';

const TIME_FIELDS = new Set(['timestamp', 'processedOn']);

/** A key's contents, with the job that is served next first. */
export function cardsOf(
  keys: KeyView,
  key: string,
  lane: LaneName,
  { lanes, hashFields = [] }: TourDefinition,
  isNarrow: boolean,
): readonly Card[] {
  if (lane === 'pc') return [{ member: 'pc', name: keys.string(key) ?? '0' }];
  if (lane === 'hash') {
    const fields = toCards({ type: 'hash', pairs: keys.hash(key) });
    return hashFields
      .flatMap((field) => fields.filter(({ name }) => name === field))
      .map((card) => (TIME_FIELDS.has(card.name) ? { ...card, detail: clockTime(Number(card.detail)) } : card));
  }
  const meaning = lane === 'delayed' || lane === 'prioritized' ? lane : 'milliseconds';
  const cards = [
    ...toCards({ type: 'list', elements: keys.list(key) }, { isQueue: true }),
    ...toCards({ type: 'zset', members: keys.sortedSet(key) }, { meaning }),
  ];
  return cards.map((card) => {
    const { member, score, priority } = card;
    if (score === undefined) return { ...card, ...labelJob(member) };
    if (lane === 'marker') return { ...card, name: 'wake up', ...(score === 0 && { detail: 'now' }) };
    if (priority === undefined) return { ...card, name: labelJob(member).name };
    // Arrival numbers are noise in a tour about which key a job joins.
    if (lanes.includes('wait') && !lanes.includes('pc')) return { ...card, detail: `priority ${priority}` };
    return isNarrow || priority > 99 ? { ...card, ...decodeScore(score, { meaning, priorityLabel: 'compact' }) } : card;
  });
}
