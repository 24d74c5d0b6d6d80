import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EDITION, EMPTY_PROGRESS, markAnswered, markReached, markRead } from '#progress/progress.ts';
import { toProgress } from '#progress/progress-format.ts';
import { hasFinished, isNew, stopsLeft, type Stop } from '#progress/stops.ts';
import { readList } from '../../tests/released/releases.ts';
import { withoutDeeper } from './build/course-files.ts';
import { coursePage, LESSONS } from './course-map.ts';
import { rateSkill, SKILLS, stopsOf } from './finish/skills.ts';
import { CORE_LESSONS, CORE_PATH, describePosition, FINISH_PATH, groupOf } from './routes.ts';
import { estimateTime, STOPS } from './stops.ts';

const CORE_URLS = CORE_PATH.map(({ url }) => url);
const pagesWith = (text: string): string[] =>
  globSync('content/**/*.mdx').filter((file) => readFileSync(file, 'utf8').includes(text));

const EDITION_RULE =
  'Raise EDITION in src/progress/progress.ts by one, and give each new stop that `edition`. See docs/lessons.md#editions.';
/** Later releases added lessons before the course had editions. */
const BEFORE_EDITIONS = new Set(['58b64ad', 'b10281a', 'df4b463']);

/** Whether a release had a build step or an incident. Early ones had no anchors for steps, and only a title's for incidents. */
function hadTask(addresses: readonly string[], { kind, url }: Stop): boolean {
  if (kind === 'step') return addresses.includes(url) || !addresses.includes('/build/#step-1');
  return kind === 'incident' && [url, `${url}-title`].some((address) => addresses.includes(address));
}

test('has an existing stop for each entry of the core path, then the closing page', () => {
  expect(STOPS.core.map(({ url }) => url)).toEqual([...CORE_URLS, FINISH_PATH]);
});

test.each(CORE_LESSONS)('keeps script names, full key names and EchoMQ in the closing section of %s', (url) => {
  const [file] = globSync(`content${url.slice(0, -1)}{,/index}.mdx`);
  const openText = withoutDeeper(readFileSync(file!, 'utf8'));
  const sections = openText.slice(openText.indexOf('<Hero>')).split(/^## /m);
  expect(sections.slice(0, -1).join('')).not.toMatch(
    /EchoMQ|\b(?:emq|bull):|`[a-z]+[A-Z]\w+-\d+`|<RealCode|<ScriptCard/,
  );
});

test('uses the heading “The real script” in exactly the lessons that have a script card', () => {
  expect(pagesWith('## The real script')).toEqual(pagesWith('<ScriptCard'));
});

test('gives every lesson a line for the Next card', () => {
  expect(LESSONS.filter(({ teaser }) => !teaser).map(({ url }) => url)).toEqual([]);
});

test('gives every lesson, step and incident a time, and no edition later than the current one', () => {
  const stops = stopsLeft(EMPTY_PROGRESS, [...STOPS.core, ...STOPS.full]);
  expect(stops.filter(({ minutes }) => !minutes)).toEqual([]);
  const newest = Math.max(...stops.map(({ edition = 1 }) => edition));
  expect(newest, `The newest stop’s edition must equal EDITION. ${EDITION_RULE}`).toBe(EDITION);
});

test('keeps the core path finished for a reader of the first edition', () => {
  const start = { ...EMPTY_PROGRESS, edition: 1 };
  const core = ['/basics/', '/r4/', '/r4-01/zrangebyscore-promotion/', '/r4-03/', '/r4-03/fifo-within-a-tier/'];
  expect(hasFinished(core.reduce(markRead, start), STOPS.core)).toBe(false);
  expect(hasFinished([...core, '/r4-03/zpopmin/'].reduce(markRead, start), STOPS.core)).toBe(true);
});

test.each(readList('editions').filter(({ release }) => !BEFORE_EDITIONS.has(release)))(
  'requires no later stop from a reader who finished release $release',
  ({ version, edition, addresses }) => {
    const pages = addresses.filter((url) => url.endsWith('/')).map((url) => [url, { read: true, right: [] }]);
    const { progress } = toProgress({ version, edition, last: '/', pages: Object.fromEntries(pages) });
    const required = stopsLeft(progress!, [...STOPS.core, ...STOPS.full])
      .filter((stop) => !isNew(progress!, stop) && !hadTask(addresses, stop))
      .map(({ url }) => url);
    expect(required, `These stops would make a finished course unfinished. ${EDITION_RULE}`).toEqual([]);
  },
);

const lessonsIn = (module: string): string[] => LESSONS.map(({ url }) => url).filter((url) => url.startsWith(module));
const PRIORITIES = lessonsIn('/r4-03/');

test.each([
  ['/r4-01/zrangebyscore-promotion/', 'core', 'Lesson 3 of 7', '/review/?module=core'],
  ['/production/at-least-once/', 'core', 'Lesson 7 of 7', '/review/?module=core'],
  [PRIORITIES.at(-1)!, 'full', `Lesson ${PRIORITIES.length} of ${PRIORITIES.length}`, '/review/?module=r4-03'],
  ['/r4-02/', 'core', `Lesson 1 of ${lessonsIn('/r4-02/').length}`, '/review/?module=r4-02'],
  ['/basics/', 'full', `Lesson 1 of ${LESSONS.filter(({ kind }) => kind === 'chapter').length}`, '/review/?module=r4'],
] as const)('places %s on the %s route as “%s”', (url, route, position, review) => {
  const group = groupOf(coursePage(url)!, route);
  expect([describePosition(url, group), group.review]).toEqual([position, review]);
});

test('counts steps and the exercises of lessons as coding time', () => {
  const stops = [
    { kind: 'lesson', url: '/r4-03/zpopmin/', title: 'With an exercise', minutes: 59 },
    { kind: 'step', url: '/build/#step-1', title: 'Step', minutes: 66 },
  ] as const;
  expect(estimateTime(stops)).toEqual({ reading: '1 h', coding: '1 h 15 min' });
});

test('lists every stop of the course on the closing page', () => {
  const [core, full] = (['core', 'full'] as const).map((route) =>
    SKILLS[route].flatMap((skill) => stopsOf(skill, route, STOPS)).map(({ url }) => url),
  );
  expect(new Set(core)).toEqual(new Set(CORE_URLS));
  expect(new Set([...core!, ...full!])).toEqual(new Set(stopsLeft(EMPTY_PROGRESS, STOPS.full).map(({ url }) => url)));
});

test.each(SKILLS.full)('credits the skill $text only once its questions or tasks are passed', (skill) => {
  const stops = stopsOf(skill, 'full', STOPS);
  const read = stops.filter(({ goal }) => !goal).reduce((known, { url }) => markRead(known, url), EMPTY_PROGRESS);
  const passed = stops.reduce(
    (known, { url, goal, questions = [] }) =>
      goal ? markReached(known, '/p/', goal) : questions.reduce((each, name) => markAnswered(each, url, name), known),
    read,
  );
  expect([EMPTY_PROGRESS, read, passed].map((progress) => rateSkill(progress, stops))).toEqual([
    'Still to learn',
    'Ready to practise',
    'You can do this',
  ]);
});

test.each(SKILLS.core)('credits the skill $text only once the coding is passed', ({ urls }) => {
  const stops = STOPS.core.filter(({ url }) => urls.includes(url));
  const read = stops.filter(({ goal }) => !goal).reduce((known, { url }) => markRead(known, url), EMPTY_PROGRESS);
  const passed = stops.flatMap(({ goal }) => goal ?? []).reduce((known, goal) => markReached(known, '/p/', goal), read);
  expect([EMPTY_PROGRESS, read, passed].map((progress) => rateSkill(progress, stops))).toEqual([
    'Still to learn',
    'Ready to practise',
    'You can do this',
  ]);
});
