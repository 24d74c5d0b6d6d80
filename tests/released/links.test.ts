import { describe, expect, test } from 'vitest';
import { describeEnds, describeLike, fingerprint, keyName } from './keys.ts';
import { openLink, openSession, type Opened } from './open-link.ts';
import { RELEASES } from './releases.ts';
import { CHANGED_DATA, hasOldStepCount, REMOVED_ACTION } from './superseded.ts';

/** Lists that were drawn like keys but never existed in Redis. */
const DRAWING_ONLY = /^(?:claimed|KEYS|(?:worker|run by) [A-C]|worker-[12]|payment requests)$/;

/** This figure leaves out the middle of a long key. */
const DRAWN_WITH_A_GAP = '?same-millisecond-band=';

function expectKeys(opened: Opened, recorded: readonly string[], describeKey = describeLike): void {
  const keys = recorded.filter((key) => !DRAWING_ONLY.test(keyName(key)));
  expect(keys.map((key) => describeKey(key, opened.keys))).toEqual(keys);
}

for (const { name, links, sessionStorage } of RELEASES) {
  describe(name, () => {
    for (const [index, { link, steps, line, keys }] of links.entries()) {
      test(`link ${index + 1}: ${link.slice(0, 80)}`, async () => {
        const opened = await openLink(link);
        const removed = REMOVED_ACTION[link];
        expect(opened.problem).toMatch(removed ?? /^$/);
        if (line) expect(opened.line).toBe(line);
        if (!removed && !hasOldStepCount(name, link)) expect(opened.steps).toBe(steps);
        const hasGap = link.includes(DRAWN_WITH_A_GAP) && !keys.some((key) => key.includes(' in all'));
        if (!CHANGED_DATA.has(link)) expectKeys(opened, keys, hasGap ? describeEnds : describeLike);
        // A script's line was not recorded if its source was closed, so the snapshot holds it instead.
        const unrecordedLine = !line && opened.line ? `, line: ${opened.line}` : '';
        // A changed snapshot is a broken link: fix the scenario instead of updating the snapshot.
        expect(fingerprint(opened.keys) + unrecordedLine).toMatchSnapshot();
      });
    }

    for (const { path, key, text, steps, keys } of sessionStorage) {
      test(`saved session: ${key}`, async () => {
        const opened = await openSession(path, key, text);
        expect(opened).toMatchObject({ problem: '', steps });
        expectKeys(opened, keys);
        expect(fingerprint(opened.keys)).toMatchSnapshot();
      });
    }
  });
}
