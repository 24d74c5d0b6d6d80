import { expect, test } from 'vitest';
import { markStepPassed } from '#progress/build-steps.ts';
import { markSolved } from '#progress/exercises.ts';
import { EMPTY_PROGRESS, markAnswered, markPlace, markReached, markRead, type Progress } from '#progress/progress.ts';
import { trackState, type Track } from './track.ts';

const MODULE: Track = {
  name: 'Module',
  url: '/a/',
  stops: ['/a/', '/b/', '/c/'].map((url) => ({ kind: 'lesson', url, title: url })),
  review: '/review/?module=a',
};

const having = (...read: string[]): Progress => read.reduce(markRead, EMPTY_PROGRESS);

test('offers to start a module that the reader has only glanced at', () => {
  expect(trackState(markAnswered(markPlace(having('/other/'), '/other/'), '/b/', 'q'), MODULE)).toEqual({
    marks: [undefined, undefined, undefined],
    summary: '3 lessons',
    action: { label: 'Start', url: '/a/' },
  });
});

test.each([
  ['after the lesson just read', markPlace(having('/b/'), '/b/'), '/c/'],
  ['with a skipped lesson', markPlace(having('/b/', '/c/'), '/c/'), '/a/'],
  ['with the lesson that is the reader’s place', markPlace(EMPTY_PROGRESS, '/b/'), '/b/'],
])('continues %s', (_, progress, url) => {
  expect(trackState(progress, MODULE).action).toEqual({ label: 'Continue', url });
});

test('offers the round of a finished module, or the module itself if it has none', () => {
  const progress = having('/a/', '/b/', '/c/');
  expect(trackState(progress, MODULE)).toMatchObject({
    summary: '3 of 3 lessons read',
    action: { label: 'Review', url: '/review/?module=a' },
  });
  expect(trackState(progress, { ...MODULE, review: undefined }).action).toEqual({ label: 'Revisit', url: '/a/' });
});

test.each([
  ['step', 'build', markStepPassed(EMPTY_PROGRESS, 'x'), '1 of 2 steps passed'],
  ['incident', 'exercise', markSolved(EMPTY_PROGRESS, '/p/', 'x'), '1 of 2 incidents resolved'],
] as const)('continues with the first open %s', (kind, prefix, progress, summary) => {
  const stops = ['x', 'y'].map((id) => ({ kind, url: `/p/#${id}`, title: id, goal: `${prefix}/${id}` }));
  expect(trackState(progress, { name: 'Practice', url: '/p/', stops })).toEqual({
    marks: ['passed', undefined],
    summary,
    action: { label: 'Continue', url: '/p/#y' },
  });
});

test('counts the tasks of a workshop, whether or not its page has been read', () => {
  const track: Track = {
    ...MODULE,
    stops: ['w/x', 'w/y'].map((goal) => ({ kind: 'task', url: '/a/', title: goal, goal })),
  };
  expect(trackState(having('/a/'), track)).toMatchObject({ summary: '2 tasks' });
  expect(trackState(markReached(EMPTY_PROGRESS, '/a/', 'w/y'), track)).toMatchObject({
    marks: [undefined, 'passed'],
    summary: '1 of 2 tasks done',
  });
});
