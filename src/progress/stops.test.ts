import { describe, expect, test } from 'vitest';
import { parseProgress } from './progress-format.ts';
import {
  EDITION,
  EMPTY_PROGRESS,
  markAnswered,
  markPlace,
  markReached,
  markRead,
  mergeProgress,
  type Progress,
} from './progress.ts';
import { hasFinished, markOf, movePlace, nextStop, onRoute, type Stop } from './stops.ts';

const lesson = (url: string, edition = 1): Stop => ({
  kind: 'lesson',
  url,
  title: url,
  edition,
  questions: ['x', 'y'],
});
const step = (url: string): Stop => ({ kind: 'step', url, title: url, edition: 2, goal: url });
const STOPS: Stop[] = [
  lesson('/a/'),
  step('#1'),
  lesson('/b/'),
  step('#2'),
  lesson('/c/', 2),
  { kind: 'page', url: '/end/', title: 'End' },
];
const ALL = ['/a/', '#1', '/b/', '#2', '/c/'];

const having = (done: readonly string[], start = EMPTY_PROGRESS): Progress =>
  done.reduce((known, url) => (url.startsWith('#') ? markReached(known, '/p/', url) : markRead(known, url)), start);

test('marks a lesson as passed only when it is read and every question is answered correctly', () => {
  const one = markAnswered(EMPTY_PROGRESS, '/a/', 'x');
  const both = markAnswered(one, '/a/', 'y');
  const marks = [both, having(['/a/']), having(['/a/'], one), having(['/a/'], both)].map((each) =>
    markOf(each, STOPS[0]!),
  );
  expect(marks).toEqual([undefined, 'read', 'read', 'passed']);
  expect(markOf(having(['/a/']), { url: '/a/', questions: [] })).toBe('read');
});

describe('nextStop', () => {
  test.each([
    ['follows a lesson with its step', '/a/', ['/a/'], '#1'],
    ['moves on from a skipped step', '#1', ['/a/'], '/b/'],
    ['passes over what is done', '/a/', ['#1', '/b/'], '#2'],
    ['reaches the last page although stops were skipped', '/c/', ['/c/'], '/end/'],
    ['rejoins the route after a detour, without going back to a skipped step', '/other/', ['/a/', '/b/'], '#2'],
    ['is not moved on by a lesson that was read early', '/other/', ['/a/', '/c/'], '#1'],
  ])('%s', (_, after, done, expected) => {
    expect(nextStop(markPlace(having(done), after), STOPS, after)?.url).toBe(expected);
  });

  test.each([
    ['the first stop', [], '/other/', '/a/'],
    ['the lesson that is the reader’s place', [], '/b/', '/b/'],
    ['the step after the last lesson', ['/a/', '/b/'], '/b/', '#2'],
    ['a skipped stop at the end', ['/a/', '/b/', '#2', '/c/'], '/c/', '#1'],
    ['nothing once everything is done', ALL, '/c/', undefined],
  ])('resumes with %s', (_, done, last, expected) => {
    expect(nextStop(markPlace(having(done), last), STOPS)?.url).toBe(expected);
  });

  test('wraps round a list without a last page, but never to the same stop', () => {
    const steps = [step('#1'), step('#2')];
    expect(nextStop(EMPTY_PROGRESS, steps, '#2')?.url).toBe('#1');
    expect(nextStop(having(['#1']), steps, '#2')).toBeUndefined();
  });
});

test.each([
  ['moves to a lesson that is still to do', '/c/', '/c/'],
  ['moves to a step', '#2', '#2'],
  ['stays for a lesson that was read before', '/a/', '/b/'],
  ['stays for a lesson off the route', '/other/', '/b/'],
  ['stays for the closing page', '/end/', '/b/'],
])('the reader’s place %s', (_, url, expected) => {
  expect(movePlace(markPlace(having(['/a/']), '/b/'), STOPS, url).last).toBe(expected);
});

test('keeps a step as the place when progress is stored', () => {
  expect(parse(markPlace(EMPTY_PROGRESS, '/build/#step-2')).last).toBe('/build/#step-2');
});

const parse = (value: object): Progress => parseProgress(JSON.stringify(value)).progress!;

describe('editions', () => {
  const earlier = parse({ ...having(['/a/', '/b/']), edition: undefined });

  test('keeps a route finished for a reader from before stops were added', () => {
    expect(hasFinished(earlier, STOPS)).toBe(true);
    expect(hasFinished(parse(having(['#1'], earlier)), STOPS)).toBe(true);
  });

  test('asks a new reader for every stop', () => {
    expect(hasFinished(parse(having(['/a/', '/b/'])), STOPS)).toBe(false);
    expect(hasFinished(having(ALL), STOPS)).toBe(true);
  });

  test('keeps a route finished when a later edition adds a lesson', () => {
    const later = [lesson('/d/', EDITION + 1), ...STOPS];
    expect(hasFinished(having(ALL), later)).toBe(true);
    expect(hasFinished({ ...having(ALL), edition: EDITION + 1 }, later)).toBe(false);
  });

  test('keeps the credit when earlier progress is merged with newer progress', () => {
    expect(hasFinished(mergeProgress(having(['/c/']), earlier), STOPS)).toBe(true);
  });

  test('treats someone who had only opened a lesson as a new reader', () => {
    expect(parse({ version: 2, last: '/a/', pages: {} }).edition).toBe(EDITION);
  });

  test('rejects an edition that is not a positive whole number', () => {
    expect(parseProgress(JSON.stringify({ ...earlier, edition: '2' }))).toEqual({ error: 'invalid' });
  });
});

test('puts the route before the anchor of a link', () => {
  expect(['/a/', '/a/#b'].map((url) => onRoute(url, 'core'))).toEqual(['/a/?route=core', '/a/?route=core#b']);
});
