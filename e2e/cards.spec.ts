/** The pictures that other sites show beside a link to a page. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { cardOf, COURSE } from '#site/course-map.ts';
import { fingerprint } from '../scripts/cards/fingerprint.ts';

test('every page has a card, which shows its title, claim and hero as they are now', () => {
  const madeOf = JSON.parse(readFileSync('scripts/cards/fingerprints.json', 'utf8')) as Record<string, string>;
  const outdated = COURSE.filter(
    ({ url }) => madeOf[url] !== fingerprint(readFileSync(`dist${url}index.html`, 'utf8')),
  );
  expect(
    outdated.map(({ url }) => url),
    'pages that have changed since: npm run cards',
  ).toEqual([]);
  for (const { url } of COURSE) {
    const png = readFileSync(`dist${cardOf(url)}`);
    expect([png.readUInt32BE(16), png.readUInt32BE(20)], url).toEqual([1200, 630]);
    expect(png.length, url).toBeLessThanOrEqual(80_000);
  }
});
