import { expect, test } from 'vitest';
import { GOALS } from '#course/figures/workshop/goals.ts';
import { coursePage, LESSONS, type CoursePage } from '../course-map.ts';
import { BLURBS } from './blurbs.ts';
import { moduleCards, PRACTICE_CARDS, slugOf, type Card } from './cards.ts';
import { PICTURES } from './ModulePicture.tsx';

const CARDS = moduleCards(LESSONS);

const cardAt = (url: string): Card => CARDS.find(({ track }) => track.url === url)!;
const newPage = (kind: CoursePage['kind'], url: string, code: string): CoursePage => ({
  ...coursePage('/r4-03/')!,
  kind,
  url,
  code,
  displayCode: code,
  title: `Title of ${code}`,
  claim: `Claim of ${code}`,
  minutes: 5,
});

test('lists every lesson once, in reading order', () => {
  expect(CARDS.flatMap(({ entries }) => entries.map(({ lesson }) => lesson))).toEqual(LESSONS);
});

test('puts the primer and the chapter on one card', () => {
  expect(CARDS[0]!.track).toMatchObject({
    stops: [{ url: '/basics/' }, { url: '/r4/' }],
    review: '/review/?module=r4',
  });
});

test('gives the workshop a segment for each main task', () => {
  const { stops } = cardAt('/r4-06/').track;
  expect(stops[0]!.kind).toBe('task');
  expect(stops).toHaveLength(GOALS.filter(({ isExtra }) => !isExtra).length);
});

test('makes cards for a new module and a new chapter without registration', () => {
  const added = [newPage('module', '/new/', 'R4.08'), newPage('dive', '/new/a/', 'R4.08.1')];
  const cards = moduleCards([...LESSONS, ...added, newPage('chapter', '/r5/', 'R5')]);
  expect(cards.slice(CARDS.length)).toMatchObject([
    {
      track: { name: 'Title of R4.08', review: '/review/?module=new', stops: [{ url: '/new/' }, { url: '/new/a/' }] },
      label: 'R4.08 · 10 min',
      problem: 'Claim of R4.08',
    },
    { track: { name: 'Title of R5' } },
  ]);
});

test('has no blurb or picture left over from a card that has gone', () => {
  const urls = [...CARDS, ...PRACTICE_CARDS].map(({ track }) => track.url);
  expect(urls).toEqual(expect.arrayContaining(Object.keys(BLURBS)));
  expect(urls.map(slugOf)).toEqual(expect.arrayContaining(Object.keys(PICTURES)));
});
