import { expect, test } from 'vitest';
import { EMPTY_PROGRESS, markAnswered, markReached, markRead } from '#progress/progress.ts';
import { coursePage } from '../course-map.ts';
import { WORKSHOP_PATH } from '../routes.ts';
import { gatherEnding } from './ending-data.ts';
import { describeStatus } from './status.ts';

const LESSON = { path: '/b/', questions: ['one', 'two'], tasks: [] };
const GROUP = ['/a/', '/b/'];

test('does not call an unread lesson complete', () => {
  expect(describeStatus(LESSON, GROUP, markRead(EMPTY_PROGRESS, '/a/'), 'Module complete')).toEqual({
    heading: 'End of the lesson',
    isComplete: false,
    tally: '',
    segments: [true, false],
  });
});

test('counts only the questions in the main line', () => {
  const progress = ['one', 'optional'].reduce((known, name) => markAnswered(known, '/b/', name), EMPTY_PROGRESS);
  expect(describeStatus(LESSON, GROUP, markRead(progress, '/b/'))).toMatchObject({
    heading: 'Lesson complete',
    tally: '1 of 2 questions',
  });
});

test.each([
  [0, 'Workshop not started'],
  [11, 'Workshop in progress'],
  [12, 'Workshop complete'],
])('judges a workshop that is marked as read by its tasks: %i done', (count, heading) => {
  const { work } = gatherEnding(coursePage(WORKSHOP_PATH)!);
  const progress = work.tasks
    .slice(0, count)
    .reduce((known, task) => markReached(known, WORKSHOP_PATH, task), markRead(EMPTY_PROGRESS, WORKSHOP_PATH));
  expect(describeStatus(work, [WORKSHOP_PATH], progress)).toMatchObject({ heading, tally: `${count} of 12 tasks` });
});
