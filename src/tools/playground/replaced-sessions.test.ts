import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { linkOf } from '#workbench/prompt/link.ts';
import { CliSession } from '#workbench/prompt/session.ts';
import { Simulation } from '#workbench/prompt/simulation.ts';
import { EXAMPLE } from './example.ts';
import { ReplacedSessions } from './replaced-sessions.ts';

/** Its replays are asynchronous, like those of the worker. */
function playground(): { session: CliSession; replaced: ReplacedSessions } {
  const simulation = new Simulation();
  const start = { log: EXAMPLE, shown: simulation.replay(EXAMPLE).shown };
  const session = new CliSession(async (log) => simulation.replay(log), start);
  return { session, replaced: new ReplacedSessions(session) };
}

test('no sequence of presses loses a typed command', async () => {
  const anyPress = fc.constantFrom('type', 'clear', 'example', 'restore', 'link');
  await fc.assert(
    fc.property(fc.array(anyPress, { maxLength: 12 }), async (presses) => {
      const { session, replaced } = playground();
      for (const [at, press] of presses.entries()) {
        if (press === 'type') session.run([['GET', `typed-${at}-`]]);
        else if (press === 'restore') replaced.restore();
        else if (press === 'link') replaced.open('3.GET+other._end');
        else replaced.begin(press === 'clear' ? [] : EXAMPLE, '');
      }
      let seen = '';
      for (let turn = 0; turn <= presses.length; turn += 1) {
        await session.settled();
        seen += session.link();
        replaced.restore();
      }
      for (const [at, press] of presses.entries()) if (press === 'type') expect(seen).toContain(`typed-${at}-`);
    }),
  );
});

test('restores the last session first, with the steps that were undone, after a reload too', async () => {
  const before = playground();
  before.session.run([['GET', 'first']]);
  before.replaced.begin([], '');
  before.session.run([
    ['GET', 'a'],
    ['AUTH', 'b'],
  ]);
  before.session.back();
  before.replaced.begin([], '');
  await before.session.settled();

  const { session, replaced } = playground();
  replaced.load(`damaged\n${before.replaced.toLines().join('\n')}`);
  replaced.restore();
  await session.settled();
  expect(session.link()).toBe('3.GET+a._end');
  await session.forward();
  expect(session.link()).toBe('3.GET+a.AUTH+b._end');
});

test('the link of a replaced session opens it as it was typed', async () => {
  const { session, replaced } = playground();
  await session.run([['AUTH', 'hunter2']]);
  const link = linkOf(session.log())!;
  replaced.open('3.GET+other._end');
  await session.settled();
  replaced.open(link);
  await session.settled();
  expect(session.link()).toContain('AUTH+hunter2');
});
