import { describe, expect, test } from 'vitest';
import { Replay } from './replay.ts';

const LOCK = 'This is atomic.';

function countToThree({ send, moment }, lock?: string) {
  for (let count = 0; count < 3; count++) {
    moment({ state: 'counting', sentence: `Counted ${count}.`, time: 10 * count, lock });
    send('INCR', 'n');
  }
  return { state: 'done', sentence: 'Counted 3.', time: 30 };
}

const scenario = {
  id: 'counter',
  watch: () => ['n'],
  start({ send }) {
    send('SET', 'n', 0);
    return { state: 'new', sentence: 'Zero.' };
  },
  interrupt: (_, time) => `stopped at ${time}`,
  actions: {
    count: { params: [], run: (context) => countToThree(context) },
    play: { params: [], continuesOnRepeat: true, run: (context) => countToThree(context) },
    script: { params: [], run: (context) => countToThree(context, LOCK) },
    hundred: { params: [], run: ({ send, state }) => ({ state, sentence: `${send('INCRBY', 'n', 100)}.` }) },
  },
};

/** Starts an action, with a player that has stopped part of the way through it. */
function pausedIn(name: string, pause = { moment: 1 }, isPlaying = false) {
  const replay = new Replay(scenario);
  replay.act(name);
  replay.followPlayer(replay.view().frame, () => ({ pause, isPlaying }));
  return replay;
}

const valueOf = (replay) => replay.view().frame.keys.string('n');

describe('interrupting an action', () => {
  test('keeps the part that has played and drops the rest', () => {
    const replay = pausedIn('count', { moment: 1, time: 14 }, true);
    replay.act('hundred');
    expect(replay.view()).toMatchObject({ position: 2, frame: { state: 'stopped at 14', sentence: '101.' } });
    expect(replay.transcript().map(({ exchanges }) => exchanges.length)).toEqual([1, 1, 1]);
  });

  test('gives a link that opens the same result', () => {
    const replay = pausedIn('count', { moment: 1, time: 14 });
    replay.act('hundred');
    expect(replay.link()).toBe('3.count._pause-1-14.hundred._end');
    expect(new Replay(scenario, replay.link()).view().frame).toEqual(replay.view().frame);
  });

  test('starts from the whole unit of a time with a fraction, which the link and Back keep', () => {
    const sender = pausedIn('count', { moment: 1, time: 14.732 });
    sender.act('hundred');
    expect(sender.link()).toBe('3.count._pause-1-14_2e732.hundred._end');
    const recipient = new Replay(scenario);
    recipient.open(sender.link());
    for (const replay of [sender, recipient]) {
      expect(replay.view().frame.state).toBe('stopped at 14');
      replay.back();
      expect(replay.view().pausedAt).toEqual({ moment: 1, time: 14.732 });
    }
  });

  test('lets Back return to the pause, with the rest still to play', () => {
    const replay = pausedIn('count');
    replay.act('hundred');
    replay.back();
    expect(replay.view()).toMatchObject({ position: 1, pausedAt: { moment: 1 }, moments: { length: 3 } });
    expect(replay.view().announcement.text).toBe('Step 1 of 2. Counted 1.');
    replay.forward();
    expect(valueOf(replay)).toBe('101');
  });

  test('forgets the pause once the player has reached the end', () => {
    const replay = new Replay(scenario);
    replay.open('3.count._pause-1._end');
    replay.followPlayer(replay.view().frame, () => ({ pause: undefined, isPlaying: false }));
    replay.act('hundred');
    expect([replay.link(), valueOf(replay)]).toEqual(['3.count.hundred._end', '103']);
  });

  test('ignores the position of a player that still shows an earlier action', () => {
    const replay = pausedIn('count');
    replay.act('play');
    replay.act('hundred');
    expect(replay.link()).toBe('3.count._pause-1.play.hundred._end');
  });

  test.each([
    ['completes it first if it is repeated', 'count', 'count', '6'],
    ['continues from what is shown if the action asks for that', 'play', 'play', '4'],
    ['completes it first inside something atomic', 'script', 'hundred', '103'],
  ])('%s', (_, first, second, expected) => {
    const replay = pausedIn(first);
    replay.act(second);
    expect(valueOf(replay)).toBe(expected);
  });
});

test('a link names the pause, unless the action is still playing', () => {
  expect(pausedIn('count').link()).toBe('3.count._pause-1._end');
  expect(pausedIn('count', { moment: 1 }, true).link()).toBe('3.count._end');
});

test('the playground gets the keys as they are at the pause', () => {
  expect(pausedIn('count').session()).toContain('SET+n+1');
});

test('a bookmark undoes later actions and restores the pause', () => {
  const replay = pausedIn('count');
  const restore = replay.bookmark();
  replay.act('hundred');
  restore();
  expect(replay.view()).toMatchObject({ position: 1, length: 1, pausedAt: { moment: 1 } });
});

test('a pause beyond the last moment leaves the action whole', () => {
  expect(valueOf(new Replay(scenario, '1.count._pause-99.hundred'))).toBe('103');
});

test.each([
  '1._pause-1',
  '1.count._pause',
  '1.count._pause-x',
  '1.count._pause-1-2-3',
  '1.count._pause-1_2e5',
  '1.count._pause-1-2_2e',
  '1.count._pause-1._pause-2',
])('reports the damaged pause in %s', (link) => {
  const replay = new Replay(scenario);
  replay.open(link);
  expect(replay.view().problem).toMatch(/could not be read: .*pause/);
});

const create = () => new Replay(scenario, '1.count', '1.hundred');

describe('a figure whose opening has changed', () => {
  test('replays an older link on the earlier opening, until it is reset', () => {
    const replay = create();
    replay.open('3.count._end');
    expect([valueOf(replay), replay.link(), replay.view().position]).toEqual(['103', '3.count._end', 1]);
    replay.reset();
    expect(valueOf(replay)).toBe('3');
  });

  test('marks new links, which replay on the new opening', () => {
    const [sender, receiver] = [create(), create()];
    sender.act('count');
    receiver.open(sender.link());
    expect([valueOf(receiver), receiver.link()]).toEqual(['6', '3._new.count._end']);
  });
});
