import { expect, test } from 'vitest';
import { describeEnds, describeLike, fingerprint, keyName } from './keys.ts';
import { openLink, openSession, type Opened } from './open-link.ts';
import { readList } from './releases.ts';
import { CHANGED_DATA, hasOldStepCount, REMOVED_ACTION } from './superseded.ts';

/** Lists that were drawn like keys but never existed in Redis. */
const DRAWING_ONLY = /^(?:claimed|KEYS|(?:worker|run by) [A-C]|worker-[12]|payment requests)$/;

/** This figure leaves out the middle of a long key. */
const DRAWN_WITH_A_GAP = '?same-millisecond-band=';

const RULE =
  'A released link must replay to the same keys, so a scenario keeps its actions and its starting data. Undo that change, ' +
  'and use a new action or opening instead: see docs/compatibility.md#changing-a-figures-starting-data. Never edit the record';

function expectKeys(opened: Opened, recorded: readonly string[], describeKey = describeLike): void {
  const keys = recorded.filter((key) => !DRAWING_ONLY.test(keyName(key)));
  expect(
    keys.map((key) => describeKey(key, opened.keys)),
    RULE,
  ).toEqual(keys);
}

for (const { release, link, steps, line, keys, digest } of readList('links')) {
  test(`${release}: ${link.slice(0, 80)}`, async () => {
    const opened = await openLink(link);
    const removed = REMOVED_ACTION[link];
    expect(opened.problem, RULE).toMatch(removed ?? /^$/);
    expect(opened.line, RULE).toBe(line);
    if (!removed && !hasOldStepCount(release, link)) expect(opened.steps, RULE).toBe(steps);
    const hasGap = link.includes(DRAWN_WITH_A_GAP) && !keys.some((key) => key.includes(' in all'));
    if (!CHANGED_DATA.has(link)) expectKeys(opened, keys, hasGap ? describeEnds : describeLike);
    expect(fingerprint(opened.keys), RULE).toBe(digest);
  });
}

for (const { release, path, key, text, steps, keys, digest } of readList('sessions')) {
  test(`${release}: the session saved as ${key}`, async () => {
    const opened = await openSession(path, key, text);
    expect(opened, RULE).toMatchObject({ problem: '', steps });
    expectKeys(opened, keys);
    expect(fingerprint(opened.keys), RULE).toBe(digest);
  });
}
