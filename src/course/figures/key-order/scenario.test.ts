import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { EXPECTED, jobsIn, keyOrder, type KeyName } from './scenario.ts';

const frameAfter = (link: string) => new Replay(keyOrder, link).view().frame;
const holdersAfter = (link: string): readonly KeyName[] => {
  const frame = frameAfter(link);
  return frame.state.given.filter((name) => jobsIn(frame, name).some(({ member }) => member === 'alert'));
};

test('promote-9 expects its keys in the order that its header lists', () => {
  expect(EXPECTED.join(' ')).toBe('delayed wait paused meta prioritized active pc events marker');
});

test('the order used by promote/3 fails after the ZREM and loses the job', () => {
  const { sentence, exchanges } = frameAfter('1.run');
  expect(exchanges[1]).toEqual({ command: ['ZREM', MAIL.delayed, 'alert'], reply: 1 });
  expect(sentence).toBe(
    'The script read `prioritized` as `meta` and failed. It had already removed `alert`, so the job is lost.',
  );
  expect(holdersAfter('1.run')).toEqual([]);
});

test.each([
  ['', 'delayed', 'The script should move `alert` to `prioritized`. A key’s shape shows its Redis type.'],
  ['.wait-1.run', 'delayed', 'The script read `wait` as `delayed` and failed. That leaves `alert` in `delayed`.'],
  [
    '.prioritized-1.run',
    'delayed',
    'The script looked for `alert` in `prioritized`, found nothing and returned −3 (“not delayed”).',
  ],
  [
    '.paused-3.meta-4.prioritized-5.alert-6.events-8.run',
    'prioritized',
    'The script succeeded, and `alert` is ready in `prioritized`.',
  ],
  [
    '.prioritized-7.meta-4.alert-6.run',
    'paused',
    'The script reported success, but put `alert` in `paused`, where no worker will find it.',
  ],
])('1%s: alert is in %s', (actions, holder, sentence) => {
  expect(holdersAfter(`1${actions}`)).toEqual([holder]);
  expect(frameAfter(`1${actions}`).sentence).toBe(sentence);
});

test('a swap leaves the other keys in position', () => {
  expect(frameAfter('1.swap-4-8').state.given.join(' ')).toBe(
    'delayed wait pc meta paused marker events prioritized alert',
  );
});

test('moving a key shifts the rest and resets the queue', () => {
  const { state, sentence } = frameAfter('1.run.meta-3');
  expect(state.given.slice(0, 5)).toEqual(['delayed', 'wait', 'meta', 'pc', 'prioritized']);
  expect(sentence).toBe('`KEYS[3]` is now `meta`, but the script expects `paused`.');
  expect(holdersAfter('1.run.meta-3')).toEqual(['delayed']);
});

test('the job leaves `delayed` before the script reaches the wrong key', () => {
  const { moments } = new Replay(keyOrder, '1.run').view();
  expect(moments.map(({ state: { outcome } }) => [outcome?.reading, outcome?.holder, outcome?.brokeAt])).toEqual([
    [undefined, MAIL.delayed, undefined],
    [1, undefined, undefined],
    [4, undefined, 4],
  ]);
});
