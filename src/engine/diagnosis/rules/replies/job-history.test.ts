import { expect, test } from 'vitest';
import { diagnoseText, exchange } from '../../testing/diagnose-text.ts';
import { shareText } from '../../testing/share-text.ts';

const ADDED = 1_760_000_000_000;
const STARTED = ADDED + 600_000;
const RETRIED = { opts: { attempts: 3 }, attemptsMade: 2, failedReason: 'read ECONNRESET' };

const dump = (fields: object): string =>
  JSON.stringify({
    id: '7',
    data: {},
    opts: {},
    delay: 0,
    timestamp: ADDED,
    processedOn: STARTED,
    finishedOn: STARTED + 50,
    returnvalue: null,
    ...fields,
  });

test.each([
  [{}, 'started 10 min after it was added'],
  [{ opts: '[Object]' }, 'started 10 min after it was added'],
  [{ opts: { delay: 60_000 } }, 'started 9 min after it was due'],
  [{ opts: { delay: 60_000 }, finishedOn: null }, 'last started'],
  [{ opts: { delay: 600_000 } }, 'finished at'],
  [{ opts: { prevMillis: STARTED } }, 'finished at'],
  [{ opts: { delay: 900_000 } }, 'started 5 min before it was due'],
  [{ processedOn: ADDED - 45_000 }, 'started 45 s before it was added'],
  [{ attemptsStarted: 2 }, 'finished at'],
  [{ attemptsStarted: 2, stalledCounter: 1 }, 'stalled once'],
  [{ ...RETRIED, returnvalue: 0 }, '` succeeded on a retry'],
  [RETRIED, 'may have succeeded'],
  [{ ...RETRIED, attemptsMade: 3, stacktrace: ['a', 'b'] }, 'may have succeeded'],
  [{ ...RETRIED, attemptsMade: 3, returnvalue: 'null' }, 'failed at'],
  [{ ...RETRIED, attemptsMade: 1, attemptsStarted: 1 }, 'failed at'],
])('a job with %j and its copies have “%s” in the headline', async (fields, phrase) => {
  const text = dump(fields);
  for (const copy of [text, await shareText(text, 'paste', false), await shareText(text, 'paste', true)])
    expect(diagnoseText(copy).headline).toContain(phrase);
});

test('a logged error outranks a job that recovered', () => {
  const text = `${dump({ ...RETRIED, returnvalue: 1 })}\nError: Missing lock for job 8. moveToFinished`;
  expect(diagnoseText(text).headline).toContain('lock');
});

test('a job’s current state outranks its late start', () => {
  const hash = exchange('HGETALL bull:mail:7', ['timestamp', `${ADDED}`, 'processedOn', `${STARTED}`]);
  const { headline, subjects } = diagnoseText(hash + exchange('PTTL bull:mail:7:lock', 900));
  expect(headline).toContain('active since');
  expect(subjects[0]!.diagnoses[0]!.evidence).toContain('It started 10 min after it was added.');
});
