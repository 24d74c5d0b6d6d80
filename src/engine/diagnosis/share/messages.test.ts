import { expect, test } from 'vitest';
import { MESSAGES } from '../messages/table.ts';
import { diagnoseText, exchange } from '../testing/diagnose-text.ts';
import { shareText } from '../testing/share-text.ts';
import { fromFragment } from './link.ts';

const findingsOf = (text) => diagnoseText(text).subjects.flatMap(({ diagnoses }) => diagnoses.map(({ id }) => id));

test.each([
  ['a log', 'Error: Custom Id cannot contain :', ['Reported message: Custom Id cannot contain :']],
  ['a log with a port', 'Error: connect ECONNREFUSED 10.0.0.7:6380', ['Reported message: ECONNREFUSED …:6380']],
  [
    'a log with two ports',
    'Error: connect ECONNREFUSED db:5432\nError: connect ECONNREFUSED cache:6379',
    ['Reported message: ECONNREFUSED …:5432', 'Reported message: ECONNREFUSED …:6379'],
  ],
  [
    'a job’s failure',
    exchange('HGET bull:mail:7 failedReason', 'Custom Id cannot contain :'),
    ['Reported job failure: Custom Id cannot contain :'],
  ],
  [
    'an error reply',
    '> LLEN bull:mail:wait\n(error) MASTERDOWN Link with MASTER is down',
    ['Reported message: MASTERDOWN', '(error) MASTERDOWN'],
  ],
  [
    'an error that echoes its arguments',
    "ReplyError: ERR unknown command 'client', with args beginning with: 'setname' 'shop'",
    ["Reported message: unknown command 'client'"],
  ],
])('the report, link and copy of %s name the error that was pasted', async (_, text, lines) => {
  for (const isRedacted of [true, false]) {
    const [report, link, copy] = await Promise.all(
      ['report', 'link', 'paste'].map((what) => shareText(text, what, isRedacted)),
    );
    const linked = (await fromFragment(link.split('#')[1])).text;
    for (const shared of [report, linked, copy])
      expect(shared.split('\n').filter((line) => /^(?:Reported|\(error\))/.test(line))).toEqual(lines);
    expect(findingsOf(linked)).toEqual(findingsOf(text));
  }
});

test.each([
  ['a log', (error) => error],
  ['a job’s failure', (error) => exchange('HGET bull:mail:7 failedReason', error)],
  ['an error reply', (error) => `> LLEN bull:mail:wait\n(error) ${error}`],
])('a copy of %s has the same findings for every pattern', async (_, paste) => {
  for (const pattern of Object.values(MESSAGES).flatMap(({ patterns }) => patterns)) {
    const text = paste(pattern.replace('^', '').replace(/[…#]/g, '7'));
    expect.soft(findingsOf(await shareText(text, 'paste', true)), pattern).toEqual(findingsOf(text));
  }
});
