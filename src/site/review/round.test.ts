import { describe, expect, test } from 'vitest';
import { pose } from '#course/lesson/quiz/posed.ts';
import { REASONING } from '#course/lesson/questions/reasoning/index.ts';
import { EMPTY_PROGRESS, markAnswered, markRead } from '#progress/progress.ts';
import { LESSONS } from '../course-map.ts';
import { createRound } from './round.ts';
import { defaultTopic, READ_SO_FAR, selectQuestions } from './selection.ts';
import { REVIEW_QUESTIONS as ALL, TOPICS } from './topics.ts';

const NEW_READER = { progress: EMPTY_PROGRESS, misses: [] };
const [core, ...modules] = TOPICS;
const namesOf = (questions) => questions.map(({ name }) => name);
const lessonsOf = (questions) => [...new Set(questions.map(({ lesson }) => lesson.url))];
const havingRead = (lessons) => ({ progress: lessons.reduce(markRead, EMPTY_PROGRESS), misses: [] });

describe('selectQuestions', () => {
  test('the modules cover every lesson once', () => {
    const covered = modules.flatMap((module) => lessonsOf(selectQuestions(ALL, module, NEW_READER)));
    expect(covered).toEqual(LESSONS.map(({ url }) => url));
  });

  test('without a topic, covers the lessons read and any missed question', () => {
    const missed = ALL.at(-1);
    const history = { ...havingRead(['/r4/']), misses: [missed.name, 'retired'] };
    expect(lessonsOf(selectQuestions(ALL, undefined, history))).toEqual(['/r4/', missed.lesson.url]);
  });

  test('replaces a missed question that has been retired with one from the same lesson', () => {
    const selected = selectQuestions(ALL, undefined, { ...NEW_READER, misses: ['job-state'] });
    expect(selected).toMatchObject([{ lesson: { url: '/basics/' } }]);
  });

  test('includes an optional question only once the reader has tried it', () => {
    const optional = [{ ...ALL[0], isOptional: true }];
    const history = havingRead([ALL[0].lesson.url]);
    expect(selectQuestions(optional, core, history)).toEqual([]);
    expect(selectQuestions(optional, core, { ...history, misses: [ALL[0].name] })).toEqual(optional);
  });
});

test.each([
  ['a new reader', 'full', [], 'core'],
  ['a reader partway through the core path', 'core', ['/basics/'], READ_SO_FAR],
  ['a reader at the end of the core path', 'core', core.lessons, 'core'],
  ['a reader of the full course', 'full', core.lessons, READ_SO_FAR],
])('chooses the default topic for %s', (_, route, read, expected) => {
  expect(defaultTopic(ALL, core, route, havingRead(read))).toBe(expected);
});

test('the default topic includes a question that was missed off the core path', () => {
  const missed = ALL.find(({ lesson }) => !core.lessons.includes(lesson.url));
  expect(defaultTopic(ALL, core, 'core', { ...havingRead(core.lessons), misses: [missed.name] })).toBe(READ_SO_FAR);
});

describe.each([2, 13, 61])('createRound with seed %i', (seed) => {
  test('asks ten questions: missed, then unanswered, then answered, then recent', () => {
    const [missed, unanswered, ...rest] = ALL.slice(0, 12);
    const progress = rest.reduce((sum, { name, lesson }) => markAnswered(sum, lesson.url, name), EMPTY_PROGRESS);
    const recent = namesOf([missed, ...rest.slice(0, 2)]);
    const asked = namesOf(createRound(ALL.slice(0, 12), { progress, misses: [missed.name] }, recent, seed));
    expect(asked.slice(0, 2)).toEqual([missed.name, unanswered.name]);
    expect(asked.slice(2).toSorted()).toEqual(namesOf(rest.slice(2)).toSorted());
  });

  test('never asks the variant that the lesson opens with', () => {
    for (const question of ALL.filter(({ name }) => !(name in REASONING))) {
      const [{ posed }] = createRound([{ ...question, lessonSeed: seed }], NEW_READER, [], seed);
      expect(posed).not.toEqual(pose(question.name, seed));
    }
  });
});
