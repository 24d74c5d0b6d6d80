import { describe, expect, test } from 'vitest';
import { markStepPassed } from '#progress/build-steps.ts';
import { EMPTY_PROGRESS, markPlace, markReached, markRead, type Progress } from '#progress/progress.ts';
import type { Routes, Stop } from '#progress/stops.ts';
import { describeNext, describeRoute } from './next-step.ts';

const FULL = ['/a/', '/b/', '/c/', '/d/', '/e/'];
const CORE = ['/a/', '/c/'];
const lesson = (url: string): Stop => ({ kind: 'lesson', url, title: url[1]!.toUpperCase() });
const STEP: Stop = { kind: 'step', url: '/build/#x', title: 'X', goal: 'build/x', edition: 2 };
const ROUTES: Routes = {
  core: [lesson('/a/'), STEP, lesson('/c/'), { kind: 'page', url: '/end/', title: 'End' }],
  full: [...FULL.map(lesson), STEP],
};

const having = (read: readonly string[], last = read.at(-1)!): Progress =>
  markPlace(read.reduce(markRead, EMPTY_PROGRESS), last);
const built = (read: readonly string[]): Progress => markStepPassed(having(read), 'x');
const earlier = (read: readonly string[]): Progress => ({ ...having(read), edition: 1 });

describe('the main button', () => {
  test.each([
    ['no progress', EMPTY_PROGRESS],
    ['only practice', markStepPassed(EMPTY_PROGRESS, 'x')],
    ['only a figure played in a lesson', markReached(EMPTY_PROGRESS, '/c/', 'figure/goal')],
    ['only a lesson that no longer exists', having(['/gone/'])],
  ])('offers the tour and the core path to a reader with %s', (_, progress) => {
    const { action, alternative } = describeNext({ progress, route: 'full' }, ROUTES);
    expect(action).toEqual({ label: 'See why, in ten minutes', url: '/tour/' });
    expect(alternative).toEqual({ label: 'Start the course', url: '/a/?route=core' });
  });

  test('offers the core path first to a reader who has finished the tour', () => {
    const { action } = describeNext({ progress: having(['/tour/']), route: 'full' }, ROUTES);
    expect(action).toEqual({ label: 'Start the core path', url: '/a/?route=core' });
  });

  test.each([
    ['the step after a core lesson', having(['/a/']), 'core', '/build/?route=core#x'],
    ['the lesson after a passed step', built(['/a/']), 'core', '/c/?route=core'],
    ['the next lesson of the full course', having(['/a/']), 'full', '/b/?route=full'],
    ['an earlier release’s place off the route', having(['/a/'], '/d/'), 'core', '/d/?route=core'],
    ['the route after a detour', built(['/a/', '/d/']), 'core', '/c/?route=core'],
    ['the lessons after the last one read', having(CORE), 'full', '/d/?route=full'],
    ['a step that a route led to', markPlace(EMPTY_PROGRESS, STEP.url), 'core', '/build/?route=core#x'],
  ] as const)('continues with %s', (_, progress, route, url) => {
    expect(describeNext({ progress, route }, ROUTES).action).toEqual({ label: 'Continue the course', url });
  });

  test.each([
    [having(CORE), 'Core path: 2 of 2 lessons read', 'Next: X', '/build/?route=core#x'],
    [built(CORE), 'Core path complete', 'Next: B', '/b/?route=full'],
    [earlier(CORE), 'Core path complete', 'New: X', '/build/?route=core#x'],
    [earlier(FULL), 'Full course complete', 'New: X', '/build/?route=core#x'],
    [built(FULL), 'Full course complete', 'Nothing left to do', '/end/'],
  ])('announces a route only when it is finished: case %#', (progress, status, detail, url) => {
    expect(describeNext({ progress, route: 'core' }, ROUTES)).toMatchObject({ status, detail, action: { url } });
  });
});

test('leaves a route card as it is until the route is begun', () => {
  expect(describeRoute({ progress: having(['/b/']), route: 'core' }, 'core', ROUTES)).toBeUndefined();
});

test.each([
  ['core', having(['/a/']), '1 of 2 lessons read', '0 of 1 coding tasks passed', '/build/?route=core#x'],
  ['core', earlier(CORE), 'Complete', '1 new stop to try', '/build/?route=core#x'],
  ['core', built(CORE), 'Complete', 'Nothing left to do', '/end/'],
  ['full', built(CORE), '2 of 5 lessons read', '1 of 1 coding tasks passed', '/b/?route=full'],
] as const)('route card %#: %s', (route, progress, status, detail, url) => {
  expect(describeRoute({ progress, route: 'core' }, route, ROUTES)).toMatchObject({ action: { url }, status, detail });
});
