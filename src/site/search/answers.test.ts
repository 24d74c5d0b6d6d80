import { expect, test } from 'vitest';
import { MESSAGES } from '#engine/diagnosis/index.ts';
import { matchErrors } from '../notes/find-notes.ts';
import { findAnswers } from './answers.ts';
import { SearchEngine } from './engine.ts';
import { linkToError, readErrorLink } from './error-link.ts';
import { findErrors } from './known-errors.ts';

const LOCKS = MESSAGES['lock-lost'].lesson;
const engine = new SearchEngine(
  [
    [LOCKS, '“Missing lock for job”'],
    [MESSAGES['process-out-of-memory'].lesson, 'When Redis is out of memory'],
    [MESSAGES['child-failed'].lesson, 'Retry the child that failed'],
  ].map(([url, heading]) => ({ label: '', weight: 1, sections: [{ url, heading, text: '', code: '' }] })),
);
const urlFor = (text) => findAnswers(text, engine, findErrors(text)).results[0].url;

test('an error opens its section only if that section quotes it', () => {
  expect(urlFor('Error: Missing lock for job 14. moveToFinished')).toBe(LOCKS);
  expect(MESSAGES['lock-mismatch'].lesson).toBe(LOCKS);
  expect(urlFor('Error: Lock mismatch for job 14.')).toBe('/field-notes/#error=Lock%20mismatch%20for%20job');
});

test.each(['Error: Out of memory', 'Error: child bull:mail:7 failed'])(
  'prose with the same words is not a quotation of %s',
  (error) => {
    expect(urlFor(error)).toMatch(/^\/field-notes\/#error=/);
  },
);

test('a link to the filter has nothing of the reader’s text', () => {
  expect(urlFor('ann@example.com Error: getaddrinfo ENOTFOUND db.example.com')).toBe(
    '/field-notes/#error=getaddrinfo%20ENOTFOUND',
  );
});

test.each(Object.entries(MESSAGES))('the filter explains %s from a link with any of its wordings', (_, message) => {
  for (const pattern of message.patterns) {
    const { hash } = new URL(linkToError(pattern.replace('^', '')), 'https://example.com');
    const [match] = matchErrors(readErrorLink(hash), new Map());
    expect(match?.detail, pattern).toBe(`${message.cause} ${message.fix}`);
  }
});

test.each(['', '#errors', '#connection-errors', '#error='])('%j is not a link to an error', (hash) => {
  expect(readErrorLink(hash)).toBeUndefined();
});

test('a link that was cut inside an escape still opens', () => {
  expect(readErrorLink('#error=NOAUTH%2')).toContain('NOAUTH');
});
