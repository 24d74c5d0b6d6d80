import { expect, test } from 'vitest';
import { EMPTY_PROGRESS, markAnswered, markReached, markRead, type Progress } from '#progress/progress.ts';
import type { Stop } from '#progress/stops.ts';
import { STOPS } from '../stops.ts';
import { describeOutcome } from './outcome.ts';

const having = (stops: readonly Stop[]): Progress =>
  stops.reduce(
    (known, { url, goal }) => (goal ? markReached(known, '/p/', goal) : markRead(known, url)),
    EMPTY_PROGRESS,
  );

const LESSONS = STOPS.full.filter(({ kind }) => kind === 'lesson');

test.each([
  [EMPTY_PROGRESS, 'full', 'You have not finished a lesson yet.'],
  [markAnswered(EMPTY_PROGRESS, '/r4-03/zpopmin/', 'next-active'), 'full', 'You have not finished a lesson yet.'],
  [having(STOPS.core.slice(0, 3)), 'core', 'The core path has 5 lessons, 5 build steps and 1 incident left.'],
  [
    having(STOPS.core),
    'core',
    /^You have finished the core path\. The full course has \d+ lessons and 5 incidents left/,
  ],
  [having(LESSONS), 'core', 'You have read every lesson. The full course has 6 build steps and 6 incidents left.'],
  [having(STOPS.full.slice(1)), 'full', 'The full course has 1 lesson left.'],
  [having(STOPS.full), 'core', /^You have finished the full course\.$/],
  [
    { ...having(STOPS.full.filter(({ url }) => url !== '/production/capacity/')), edition: 2 },
    'full',
    'You have finished the full course. It has 1 new stop to try.',
  ],
  [{ ...having(LESSONS), edition: 1 }, 'full', 'You have finished the full course. It has 12 new stops to try.'],
] as const)('says what is finished and what is left: case %#', (progress, route, text) => {
  expect(describeOutcome({ progress, route }, STOPS).text).toMatch(text);
});
