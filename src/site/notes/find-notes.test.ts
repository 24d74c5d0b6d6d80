import { expect, test } from 'vitest';
import { COPIED_FORMS } from '#tests/helpers/copied-forms.ts';
import { NOTES } from '../course-map.ts';
import { isDescription } from '../search/answers.ts';
import { SearchEngine } from '../search/engine.ts';
import type { Section, Topic } from '../search/sections.ts';
import { isSearched, matchErrors, matchWords } from './find-notes.ts';

const ENTRIES = new Map(NOTES.map(({ url, title }) => [url, [title]]));
const STACK = `
    at Scripts.finishedErrors (/srv/app/node_modules/bullmq/dist/cjs/classes/scripts.js:272:24)
    at async /srv/app/dist/workers/priority-delayed-retry.js:41:7`;

test.each([
  ['Error: connect ECONNREFUSED 10.0.4.17:6380', ['econnrefused']],
  ['2031-03-04T10:00:01Z [billing] Error: Command timed out', ['command-timed-out']],
  ['Error: Missing key for job order-81f3. moveToFinished', ['jobs-vanish', 'key-prefix']],
  [
    'Error: Job wait render timed out before finishing, no finish notification arrived after 500ms (id=9)',
    ['wait-until-finished'],
  ],
  ['Error: Custom Id cannot be a reserved name: de:42:pay', ['custom-id']],
  ['{"level":50,"err":{"message":"Custom Id cannot contain :"},"queue":"mail"}', ['custom-id']],
  ['HTTPError: 429 Too Many Requests', ['rate-limit-429']],
  ['AxiosError: Request failed with status code 429', ['rate-limit-429']],
  [
    'Illuminate\\Queue\\MaxAttemptsExceededException: App\\Jobs\\Export has been attempted too many times.',
    ['laravel'],
  ],
  ["TypeError: Cannot read properties of undefined (reading 'delay')", []],
  ['Error: job retry-ECONNRESET was declined', []],
])('matches the stack trace of %s', (error, ids) => {
  expect(matchErrors(error + STACK, ENTRIES).map(({ url }) => url)).toEqual(ids.map((id) => `/field-notes/${id}/`));
  expect(isDescription(error + STACK)).toBe(false);
});

test.each(Object.entries(COPIED_FORMS))('gives the same matches for an error %s', (_, copy) => {
  for (const error of ['Connection is closed.', 'Error: read ECONNRESET', 'Request failed with status code 429']) {
    const expected = matchErrors(error, ENTRIES);
    expect(expected).toHaveLength(1);
    for (const text of copy(error)) expect(matchErrors(text, ENTRIES), text.slice(-200)).toEqual(expected);
  }
});

test.each([
  ['Jobs are stuck in waiting.\nThe worker is running.', true],
  ['My job should run\nat 9:30', true],
  ['job declined\n    at run (/srv/worker.js:4:2)', false],
  ['2026-01-30 21:00:00 worker started\n2026-01-30 21:00:01 job added', false],
])('decides whether %j is a description', (text, expected) => {
  expect(isDescription(text)).toBe(expected);
});

test('titles a section by the symptom that quotes the text', () => {
  const entries = new Map([['/locks/#lost', ['The queue freezes', '“lease was lost”']]]);
  expect(matchErrors('Error: lease was lost', entries)).toEqual([{ title: '“lease was lost”', url: '/locks/#lost' }]);
});

test('explains a known error that has no note, without a link back to the index', () => {
  const matches = matchErrors('ReplyError: NOAUTH Authentication required.', ENTRIES);
  expect(matches).toEqual([{ title: expect.any(String), url: undefined, detail: expect.stringContaining('password') }]);
});

test.each([
  ['clock skew', '/field-notes/the-workers-clock/'],
  ['outbox', '/field-notes/after-commit/'],
  ['kafka rebalance job', undefined],
  ['', undefined],
])('searches for the words "%s"', (query, expected) => {
  const engine = new SearchEngine(
    NOTES.map(({ url, title, description }) => ({
      label: '',
      weight: 1,
      sections: [{ url, heading: title, text: description, code: '' }],
    })),
  );
  expect(matchWords(query, engine, ENTRIES)[0]?.url).toBe(expected);
});

const section = (url: string, heading: string, text: string): Section => ({ url, heading, text, code: '' });
const TOPICS: readonly Topic[] = [
  {
    label: 'Lesson',
    weight: 1,
    description: 'How cron works.',
    sections: [
      section('/cron/', 'Cron', 'A pattern has five fields.'),
      section(
        '/cron/#zone',
        'The wrong time zone',
        'Set tz in version 5.1 or later. Servers use “UTC.” Laptops don’t.',
      ),
    ],
  },
  {
    label: 'Locks',
    weight: 1,
    description: 'Jobs fail after a deploy. A worker hangs.',
    sections: [section('/locks/#deploy', 'Deploys', 'Close the worker first.')],
  },
  { label: 'Tools and reference', weight: 1, sections: [section('/lab/', 'Lab', 'Try a time zone or a deploy.')] },
];

test.each([
  ['time zone', '/cron/#zone', 'Cron › The wrong time zone', 'Set tz in version 5.1 or later. Servers use “UTC.”'],
  ['five fields', '/cron/', 'Cron', 'How cron works.'],
  ['deploy', '/locks/#deploy', 'Deploys', 'Close the worker first.'],
  ['close', '/locks/#deploy', 'Deploys', 'Close the worker first.'],
  ['fails after deploying', '/locks/#deploy', 'Jobs fail after a deploy', 'Close the worker first.'],
  ['worker hangs', '/locks/#deploy', 'A worker hangs', 'Close the worker first.'],
])('answers "%s" with the lesson section %s and its summary', (query, url, title, detail) => {
  const entries = new Map([['/locks/#deploy', ['Jobs fail after a deploy', 'A worker hangs']]]);
  const engine = new SearchEngine(TOPICS.filter((topic) => isSearched(topic, entries)));
  expect(matchWords(query, engine, entries)).toEqual([{ url, title, detail }]);
});
