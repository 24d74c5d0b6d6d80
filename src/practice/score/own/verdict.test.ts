import { expect, test } from 'vitest';
import { parseLine } from '../formula/line.ts';
import { finish } from '../search/find-pair.ts';
import { check } from './check.ts';
import { askQuestion, chooseInput, chooseOrder, listLostGuesses, NO_SETTINGS } from './question.ts';
import { describeAnswer } from './verdict.ts';

function judge(text, settings = NO_SETTINGS, units = []) {
  const line = parseLine(text);
  const question = askQuestion(line, settings, undefined, units);
  return describeAnswer(finish(check(line, question)), question);
}

test.each([
  ['points * 1e6 - now', 'a gap of 16.7 min'],
  ['priority * 1e13 + time.time()', 'round to the same number'],
  ['priority * 1e6 + task_id', 'while `task_id` is at most 1,000,000'],
  ['priority * 5e14 + now * 100 + seq % 100', '`seq` wrap around'],
  ['priority * 1e10 + timestamp', 'if `timestamp` is in seconds'],
  ['point * 2199023255552L + (3000000000000L - now)', 'while `point` is below 4,096'],
])('finds the wrong order in %s', (text, reason) => {
  expect(judge(text)).toMatchObject({ result: 'failed', text: expect.stringContaining(reason) });
});

test.each([
  ['-priority * 1e13 + now', '`priority` is above 900, or if `now` is in microseconds'],
  ['tier * 1e14 + priority * 1e12 + now', '`priority` is above 100'],
  ['priority * 1e6 + shard', '`shard` reaches 1,000,000'],
  ['priority * 1e10 + time()', '`priority` reaches 900,720'],
  ['priority * 1e10 + time.time()', 'less than 1 ms apart weren’t checked'],
  ['priority * 1e10 + int(time.time())', 'jobs in the same second can tie'],
  ['priority * 1e13 + int(time.time() * 1000)', 'jobs in the same millisecond can tie'],
  ['priority * 1e13 - now', 'you take the highest score first'],
  ['priority * 2**42 + now + delay', 'Only jobs with the same `delay` were compared'],
  ['Date.now() + 2 ** attempts * 1000', 'the same `attempts`'],
  ['System.currentTimeMillis() + (time * 1000)', 'the same `time`'],
  ['points * 1e9 + time()', 'in favour of the newest job'],
  ['long score = p * 1000000000 * 10000 + System.currentTimeMillis();', 'times `1000000000` can overflow'],
  ['a * 1e12 + b * 1e8 + c * 1e4 + d', 'Sorting by `d` wasn’t checked'],
  ['score = queued_ms - head_start_ms', 'the same `head_start_ms`'],
  ['Date.now() + penaltyMs', 'the same `penaltyMs`'],
  ['$p * 10 ** 10 + $job->created_at->timestamp', '`$p` reaches 900,720'],
  ['$p * 10 ** 13 + $nowMs', '`$p` is above 900'],
  ['$priority * pow(10, 13) + $nowMs', '`$priority` is above 900'],
  ['$p * 1e10 + time()', 'Predis sends only 14 digits'],
  ['p * 1e10 + (int) (System.currentTimeMillis() / 1000)', 'gets there in 2038'],
  ['p * 1e10 + Math.round(System.currentTimeMillis() / 1000.0)', 'the same second can tie'],
  ['Instant.now().minusSeconds(priority).toEpochMilli()', 'the effect of `priority` wasn’t checked'],
  ['Date.now() + interval', 'the same `interval`'],
  ['Date.now() + every', 'the same `every`'],
  ['Date.now() + repeat.every', 'the same `repeat.every`'],
  ['time.time() + cooldown', 'the same `cooldown`'],
  ['Date.now() + countdown * 1000', 'the same `countdown`'],
  ['-now', 'Check that the question matches'],
])('gives %s a pass with conditions', (text, condition) => {
  expect(judge(text)).toEqual({
    result: 'solved',
    heading: 'None found in the guessed ranges.',
    text: expect.stringContaining(condition),
    isWarning: true,
  });
});

test.each([
  ['level + (9999999999L - nowSeconds) / 10000000000L', 'always gives 0'],
  ['score := float64(p)*1e13 + float64(t.UnixNano()/1e6)', 'similar `t.UnixNano()` can tie'],
  ['p * 1e10 + now / 1000', 'similar `now` can tie'],
  ['level + (9999999999L - nowSeconds) / 10000000000d', undefined],
  ['level + (double) (9999999999L - nowSeconds) / 10000000000L', undefined],
  ['p * 1e10 + Date.now() / 1000', undefined],
  ['p * 1e10 + floor(now / 1000)', undefined],
])('warns instead of passing only if the division in %s may be truncated', (text, warning) => {
  const expected = warning ? { result: 'invalid', text: expect.stringContaining(warning) } : { result: 'solved' };
  expect(judge(text)).toMatchObject(expected);
});

test('gives a plain pass only once the order and every range are confirmed', () => {
  const text = 'priority * 1e13 + now';
  const question = askQuestion(parseLine(text), NO_SETTINGS);
  const ranges = question.inputs.reduce((settings, input) => {
    const { kind, min, max } = input;
    return chooseInput(settings, input, { kind, min, max });
  }, NO_SETTINGS);
  expect(judge(text, ranges)).toMatchObject({ heading: 'None found for the guessed order.', isWarning: true });
  expect(judge(text, chooseOrder(ranges, question, question))).toMatchObject({
    heading: 'None found.',
    isWarning: false,
  });
});

test.each([
  ['score = Date.now() + priority * 30000', '30 s'],
  ['time() - priority * 600', '10 min'],
  ['priority * 1e13 + now_ns', '2.78 h'],
  ['priority * 1e12 + createdAtMicros', '11.6 days'],
  ['priority * 1e6 + millis', '16.7 min'],
])('says that in %s a step of priority is worth %s, and leaves the judgement to the reader', (text, worth) => {
  expect(judge(text)).toMatchObject({
    result: 'failed',
    heading: `One step of \`priority\` is worth ${worth} of waiting.`,
    text: expect.stringMatching(/^That is ageing if you meant it, or a bug if you wanted strict priority\./),
  });
});

test.each([
  ['$score = $priority * 1e13 + $nowMs;', 'Predis'],
  ['$p * (float) pow(10, 13) + $nowMs', 'Predis'],
  ['$p * 10 ** 13 + round(microtime(true) * 1000)', 'Predis'],
  ['priority * 1e10 + Math.round(System.currentTimeMillis() / 1000)', 'steps of 128'],
  ['priority * 1e13 + (int) createdAt.getTime()', 'only 32 bits'],
  ['double s = p * 1e13 + (int) System.currentTimeMillis();', 'only 32 bits'],
  ['int score = p * 10000000000L + nowSeconds;', 'only 32 bits'],
  ['int score = priority * 1000000000 + shard;', 'only 32 bits'],
  ['self.priority * 10**10 + self.created_ms / 1000', 'Ruby truncate'],
])('withholds a pass from %s, whose language computes it differently', (text, warning) => {
  expect(judge(text)).toMatchObject({ result: 'invalid', text: expect.stringContaining(warning) });
});

test.each([
  ['coins * 1e9 + (roundEndTime - Math.floor(Date.now() / 1000))', 'roundEndTime', '2240000000'],
  ['tier * 1e13 + (Date.now() - epoch)', 'epoch', '1.7e12'],
  ['points * 1e9 + (endsAt / 1000 - Math.floor(Date.now() / 1000))', 'endsAt', '2.24e12'],
  ['points * 1e9 + (contest_end - int(time.time()))', 'contest_end', '2240000000'],
  ['tier * 1e13 + (timestamp - startDate.getTime())', 'startDate.getTime()', '1.7e12'],
])('asks whether the time in %s is fixed, and passes the formula once it is a constant', (text, name, value) => {
  expect(judge(text)).toMatchObject({ heading: `Is \`${name}\` the same for every job?`, isWarning: true });
  expect(judge(text, { choices: [{ name, kind: 'constant', value }] }).result).toBe('solved');
});

test.each([
  ['dueAt * 4096 + now % 4096', NO_SETTINGS],
  ['dueAt * 1e6 + now', NO_SETTINGS],
  ['points * 1e6 - now', NO_SETTINGS],
  ['tier * 1e13 + (now - epoch)', { choices: [{ name: 'epoch', kind: 'milliseconds', min: 1e12, max: 2e12 }] }],
])('calls %s wrong, because no time is guessed to vary beside the clock', (text, settings) => {
  expect(judge(text, settings).heading).toBe('Wrong order.');
});

const LEADERBOARD = 'points * 1e10 + (MAX_TIMESTAMP - timestamp)';
const withMaximum = (value, ...choices) => ({
  choices: [{ name: 'MAX_TIMESTAMP', kind: 'constant', value }, ...choices],
});
const timeIn = (settings) => askQuestion(parseLine(LEADERBOARD), settings).inputs[1];

test.each([
  ['9999999999', 'seconds', '`points` is below 900,720'],
  ['9999999999999', 'milliseconds', '`timestamp` spills into `points`'],
])('guesses a time’s unit from a constant of %s, as it does from the number itself', (value, kind, reason) => {
  const verdict = judge(LEADERBOARD, withMaximum(value));
  expect(timeIn(withMaximum(value))).toMatchObject({ kind, isKindGuessed: true });
  expect(verdict.text).toContain(reason);
  expect(verdict).toEqual(judge(LEADERBOARD.replace('MAX_TIMESTAMP', value)));
});

test.each([
  [{ kind: 'milliseconds', min: 1, max: 2, maxGap: 1 }, 'milliseconds'],
  [{ isDeadline: true }, 'seconds'],
])('keeps what the reader chose for a time when a constant suggests seconds (%#)', (choice, kind) => {
  expect(timeIn(withMaximum('9999999999', { name: 'timestamp', ...choice }))).toMatchObject({ ...choice, kind });
});

test('keeps the unit that a suggested formula was checked in, as a guess', () => {
  const [line, entered] = [parseLine(LEADERBOARD), withMaximum('9999999999')];
  const guessed = askQuestion(line, entered);
  const settings = chooseOrder(entered, guessed, guessed);
  const question = askQuestion(line, settings);
  const { text } = finish(check(line, question)).fix;
  const units = listLostGuesses(settings, question, parseLine(text));
  expect(units).toEqual([{ name: 'timestamp', kind: 'seconds' }]);
  expect(judge(text, settings, units)).toMatchObject({
    result: 'solved',
    text: expect.stringContaining('if `timestamp` is in milliseconds'),
  });
  expect(listLostGuesses(settings, question, line)).toEqual([]);
});

test('prefers the unit that the reader chose to a suggestion’s', () => {
  const settings = { choices: [{ name: 'timestamp', kind: 'milliseconds' }] };
  const units = [{ name: 'timestamp', kind: 'seconds' }];
  expect(judge('points * 4e9 - timestamp', settings, units).result).toBe('failed');
});

test.each([
  'opts.delay ? Date.now() + opts.delay : Date.now() - task.priority * 30000',
  'scheduledAt ? scheduledAt.getTime() : Date.now()',
  'delay === 0 ? now - priority * 1000 : now + delay',
  'priority * 1e13 + (runAt || createdAt)',
  'now - (!delay && priority * 30000)',
  '(isFree ? priority : 0) * 1e13 + now',
  '(isNormal ? 1 : isHigh ? 0 : 2) * 1e13 + now',
])('asks for each branch of %s on its own, until the order is confirmed', (text) => {
  expect(judge(text)).toMatchObject({
    result: 'invalid',
    isWarning: true,
    text: expect.stringMatching(/each branch on its own.*doesn’t compare jobs from different branches/),
  });
  const question = askQuestion(parseLine(text), NO_SETTINGS);
  expect(judge(text, chooseOrder(NO_SETTINGS, question, question, true)).result).toBe('invalid');
  expect(judge(text, chooseOrder(NO_SETTINGS, question, question)).result).toBe('failed');
});

test.each([
  ['(vip ? 0 : 1) * 1e6 + now', 'failed'],
  ['(vip ? 0 : 1) * 1e13 + now', 'solved'],
  ['(priority || 5) * 1000 + counter', 'failed'],
  ['(vip ? 0 : 1) * 1e13 + floor(priority / 100) + now', 'failed'],
  ['delay > 0 ? now + delay : now', 'solved'],
  ['runAt ?? createdAt', 'solved'],
])('judges %s, whose condition hides no sort key', (text, result) => {
  expect(judge(text).result).toBe(result);
});
