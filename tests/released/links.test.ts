import { expect, test } from 'vitest';
import { describeEnds, describeLike, keyName } from './keys.ts';
import { openLink, openSession, type Opened } from './open-link.ts';
import { outcomeOf } from './outcome.ts';
import { readList } from './releases.ts';
import { CHANGED_BY_BULLMQ, CHANGED_DATA, REMOVED_ACTION } from './superseded.ts';

/** Lists that were drawn like keys but never existed in Redis. */
const DRAWING_ONLY = /^(?:claimed|KEYS|(?:worker|run by) [A-C]|worker-[12]|payment requests)$/;

/** This figure leaves out the middle of a long key. */
const DRAWN_WITH_A_GAP = '?same-millisecond-band=';

const RULE =
  'A released link must replay the same actions on the same starting data, with today’s BullMQ. If BullMQ’s behaviour changed, list the link in superseded.ts. ' +
  'If you changed a scenario, undo that and use a new action or opening instead: see docs/compatibility.md#changing-a-figures-starting-data. Never edit the record';

function expectKeys(opened: Opened, recorded: readonly string[], describeKey = describeLike): void {
  const keys = recorded.filter((key) => !DRAWING_ONLY.test(keyName(key)));
  expect(
    keys.map((key) => describeKey(key, opened.keys)),
    RULE,
  ).toEqual(keys);
}

for (const { release, link, steps, keys, digest, jobs, place } of readList('links')) {
  test(`${release}: ${link.slice(0, 80)}`, async () => {
    const opened = await openLink(link);
    const removed = REMOVED_ACTION[link];
    expect(opened.problem, RULE).toMatch(removed ?? /^$/);
    // The debugger counts each line as a step, and BullMQ can add or remove a line.
    if (!removed && !opened.script) expect(opened.steps, RULE).toBe(steps);
    const changed = CHANGED_BY_BULLMQ.find(([links]) => links.test(link))?.[1];
    expect(outcomeOf(opened), RULE).toEqual(changed ?? { digest, jobs, place });
    if (changed || opened.runsBullmq || CHANGED_DATA.has(link)) return;
    const hasGap = link.includes(DRAWN_WITH_A_GAP) && !keys.some((key) => key.includes(' in all'));
    expectKeys(opened, keys, hasGap ? describeEnds : describeLike);
  });
}

for (const { release, path, key, text, steps, keys, digest } of readList('sessions')) {
  test(`${release}: the session saved as ${key}`, async () => {
    const opened = await openSession(path, key, text);
    expect(opened, RULE).toMatchObject({ problem: '', steps });
    expectKeys(opened, keys);
    expect(outcomeOf(opened), RULE).toEqual({ digest });
  });
}
