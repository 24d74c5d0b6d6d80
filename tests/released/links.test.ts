import { describe, expect, test } from 'vitest';
import { describeEnds, describeLike, fingerprint, keyName } from './keys.ts';
import { openLink, openSession, type Opened } from './open-link.ts';
import { RELEASES } from './releases.ts';
import { CHANGED_DATA, hasOldStepCount, REMOVED_ACTION } from './superseded.ts';

/** Lists that were drawn like keys but never existed in Redis. */
const DRAWING_ONLY = /^(?:claimed|KEYS|(?:worker|run by) [A-C]|worker-[12]|payment requests)$/;

/** This figure leaves out the middle of a long key. */
const DRAWN_WITH_A_GAP = '?same-millisecond-band=';

const RULE =
  'A released link must replay to the same keys, so a scenario keeps its actions and its starting data. Undo that change, ' +
  'and use a new action or opening instead: see docs/compatibility.md#changing-a-figures-starting-data. Never update the snapshot';

function expectKeys(opened: Opened, recorded: readonly string[], describeKey = describeLike): void {
  const keys = recorded.filter((key) => !DRAWING_ONLY.test(keyName(key)));
  expect(
    keys.map((key) => describeKey(key, opened.keys)),
    RULE,
  ).toEqual(keys);
}

for (const { name, links, sessionStorage } of RELEASES) {
  describe(name, () => {
    for (const [index, { link, steps, line, keys }] of links.entries()) {
      test(`link ${index + 1}: ${link.slice(0, 80)}`, async () => {
        const opened = await openLink(link);
        const removed = REMOVED_ACTION[link];
        expect(opened.problem, RULE).toMatch(removed ?? /^$/);
        if (line) expect(opened.line, RULE).toBe(line);
        if (!removed && !hasOldStepCount(name, link)) expect(opened.steps, RULE).toBe(steps);
        const hasGap = link.includes(DRAWN_WITH_A_GAP) && !keys.some((key) => key.includes(' in all'));
        if (!CHANGED_DATA.has(link)) expectKeys(opened, keys, hasGap ? describeEnds : describeLike);
        // A script's line was not recorded if its source was closed, so the snapshot holds it instead.
        const unrecordedLine = !line && opened.line ? `, line: ${opened.line}` : '';
        expect(fingerprint(opened.keys) + unrecordedLine, RULE).toMatchSnapshot();
      });
    }

    for (const { path, key, text, steps, keys } of sessionStorage) {
      test(`saved session: ${key}`, async () => {
        const opened = await openSession(path, key, text);
        expect(opened, RULE).toMatchObject({ problem: '', steps });
        expectKeys(opened, keys);
        expect(fingerprint(opened.keys), RULE).toMatchSnapshot();
      });
    }
  });
}
