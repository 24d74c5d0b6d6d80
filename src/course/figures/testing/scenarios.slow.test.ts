import { ErrorReply, Simulator, type Reply } from '#engine/redis/index.ts';
import { Replay, type AnyScenario, type Arg, type Frame } from '#engine/replay/index.ts';
import { anyAction, anyInterruptedAction } from '#engine/replay/testing/any-action.ts';
import { Frames } from '#engine/replay/frames.ts';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';

/** What every scenario promises, tried with anything a reader may do; and each command it sends, tried on the real server: one that its simulator lacks would be refused here alone. */

/** The scenario of each figure; that of scripts is one for each script, and has tests of its own. */
const SCENARIOS = Object.entries(
  import.meta.glob<Readonly<Record<string, unknown>>>(['../*/scenario.ts', '!../script/scenario.ts'], { eager: true }),
).map(([file, module]) => {
  const scenario = Object.values(module).find(isScenario);
  if (!scenario) throw new Error(`${file} exports no scenario`);
  return scenario;
});

function isScenario(value: unknown): value is AnyScenario {
  return typeof value === 'object' && value !== null && 'actions' in value;
}

/** What no sentence says, whatever numbers it tells. */
const FLAWS = /NaN|undefined|Infinity|\.\d{7}|(?<![\d.,-])\b1 (?:job|command|line|mail|player|worker)s\b/;

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());
beforeEach(() => {
  vi.restoreAllMocks();
});

/**
 * The members of a reply that are numbers, as numbers: a server older than 7.2 prints some scores otherwise. The ids of a
 * stream are the server's own time.
 */
function comparable(reply: Reply): unknown {
  if (Array.isArray(reply)) return reply.map(comparable);
  if (reply instanceof ErrorReply) return new ErrorReply(real.differences.comparableError(reply.message));
  if (typeof reply === 'string' && /^\d+-\d+$/.test(reply)) return 'an id';
  return typeof reply === 'string' && reply !== '' && Number.isFinite(Number(reply)) ? Number(reply) : reply;
}

/** Every frame has a sentence, and neither time nor the command log ever runs backwards. */
function expectCoherentMoments(frames: readonly Frame<unknown>[]): void {
  for (const [index, { sentence, exchanges, time }] of frames.entries()) {
    expect(sentence).toMatch(/^“?[A-Z0-9a-z`].*\.$/);
    expect(sentence).not.toMatch(FLAWS);
    const next = frames[index + 1];
    if (!next) continue;
    expect(next.exchanges.slice(0, exchanges.length)).toEqual(exchanges);
    if (time !== undefined) expect(next.time).toBeGreaterThanOrEqual(time);
  }
}

for (const scenario of SCENARIOS) {
  test(`${scenario.id}: whatever a reader does has a sentence, a command on show, and the real server's replies`, async () => {
    /** What each server was sent. */
    const logs = new Map<Simulator, { words: string[]; reply: Reply }[]>();
    const call = Simulator.prototype.call;
    let depth = 0;
    vi.spyOn(Simulator.prototype, 'call').mockImplementation(function record(this: Simulator, ...words: string[]) {
      depth += 1;
      const reply = call.apply(this, words);
      depth -= 1;
      // What a command runs to do its own work is not sent.
      if (depth > 0) return reply;
      // The lab runs on a virtual clock and has conformance tests of its own.
      if (this.observer) return reply;
      // Servers beside the one on show: an action replayed from the start, a simulation inside a step.
      if (!logs.has(this)) logs.set(this, []);
      logs.get(this)!.push({ words, reply });
      return reply;
    });
    await fc.assert(
      fc.property(fc.array(anyAction(scenario), { maxLength: 12 }), async (log) => {
        logs.clear();
        const replay = new Replay<unknown, Record<string, readonly Arg[]>>(scenario);
        for (const { name, args } of log) {
          const before = replay.view();
          replay.act(name, ...args);
          await replay.settled();
          const { frame, moments, announcement, problem } = replay.view();
          expect(problem).toBe('');
          expectCoherentMoments([...moments, frame]);
          expect(announcement.text).toBe(frame.sentence);
          if (frame.state !== before.frame.state) expect(frame.exchanges.length).toBeGreaterThan(0);
        }
        for (const sent of logs.values()) {
          await real.call('FLUSHALL');
          // In a transaction no command blocks: nobody here waits for what does not come.
          const all = await real.pipeline([['MULTI'], ...sent.map(({ words }) => words), ['EXEC']]);
          expect(comparable(all.at(-1)!)).toEqual(sent.map(({ reply }) => comparable(reply)));
        }
      }),
      // Each step of a lab scenario runs BullMQ.
      { numRuns: scenario.finish ? 6 : 60 },
    );
  });
}

/** These put their keys in order when they are interrupted: one finishes its running job, and one restores its jobs. */
const TIDIES_UP = new Set(['full-memory', 'poll-or-sleep']);

const lastFrame = (scenario: AnyScenario, log) => new Frames(scenario).replaySync(log).shown;

for (const scenario of SCENARIOS.filter(({ finish }) => !finish)) {
  test(`${scenario.id}: an interrupted action leaves the keys that were shown, and any action can follow it`, async () => {
    const logs = fc.array(anyInterruptedAction(scenario), { minLength: 2, maxLength: 6 });
    await fc.assert(
      fc.property(logs, (log) => {
        for (const [index, { pause, ...action }] of log.entries()) {
          const { frame, moments } = lastFrame(scenario, [...log.slice(0, index), action]);
          expectCoherentMoments([...moments, frame]);
          const moment = pause && moments[pause.moment];
          if (!moment || TIDIES_UP.has(scenario.id)) continue;
          const { keys } = lastFrame(scenario, log.slice(0, index + 1)).frame;
          for (const key of scenario.watch(moment.state))
            for (const type of ['sortedSet', 'list'] as const)
              expect(keys[type](key)).toEqual((moment.lock ? frame : moment).keys[type](key));
        }
      }),
      { numRuns: 12 },
    );
  });
}
