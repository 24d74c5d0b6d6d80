import { placesOfKeys, placesOfLines } from '#workbench/prompt/places.ts';
import { MAIL } from '#engine/queue/keys.ts';
import { unpackPrioritized } from '#engine/queue/scores.ts';
import { SCRIPT_NAMES, loadScripts } from '#engine/queue/scripts.ts';
import { Scripting } from '#engine/lua/index.ts';
import { Redis, toText, type Reply } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { existsSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { keyspace, plain } from '#engine/queue/testing/keyspace.ts';
import { firstValues, type Walkthrough, type Values } from './walkthrough.ts';
import { WALKTHROUGH_NAMES, loadWalkthrough, type WalkthroughName } from './walkthroughs/index.ts';
import { NUMBERED_STOPS } from './numbered-steps.ts';
import { placeOf, positionOf } from './place.ts';
import { sentBefore, runScript } from './run-script.ts';
import { scriptScenario } from './scenario.ts';
import { solutions } from './contract.ts';
import { lineRuns } from './line-runs.ts';
import { outcomeOf } from './outcome.ts';
import { loadLineRuns } from './script-files.ts';
import { piecesOf } from '#lib/lua-pieces.ts';
import { foldTo, sourceLines } from './source-lines.ts';

const scripts = await loadScripts(...SCRIPT_NAMES);
const walkthroughs = new Map(
  await Promise.all(WALKTHROUGH_NAMES.map(async (name) => [name, await loadWalkthrough(name)] as const)),
);
/** The lines of each walkthrough's script. */
const linesOf = new Map(
  await Promise.all(
    [...walkthroughs].map(
      async ([
        name,
        {
          file,
          scripts: [script],
        },
      ]) => {
        const source = toText(scripts[script!]!.content);
        return [name, sourceLines(source, await loadLineRuns(file))] as const;
      },
    ),
  ),
);
const step = (line: number, sent: number) => ({ line, sent, depth: 1, locals: [] });
const END = 9_999;
/** Two lines of a figure on a page, three on a phone. */
const MAX_SENTENCE = 125;
/** In ms. */
const TOLERANCE = 4000;

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

function walkthroughOf(name: WalkthroughName): Walkthrough {
  return walkthroughs.get(name)!;
}

const replayOf = (name: WalkthroughName, link = '') =>
  new Replay(scriptScenario(name, walkthroughOf(name), scripts, linesOf.get(name)!), link);

function frameAfter(name: WalkthroughName, link = '') {
  return replayOf(name, link).view().frame;
}

/** Sorts any hash in a reply, because field order is up to the server. */
function withoutOrder(reply: Reply): unknown {
  return Array.isArray(reply)
    ? reply.map((part) => (Array.isArray(part) ? part.toSorted() : plain(part)))
    : plain(reply);
}

/** The default inputs, then each field at its minimum and maximum. */
function choices(walkthrough: Walkthrough): Values[] {
  const first = firstValues(walkthrough);
  const values = [first];
  for (const [name, { min, max }] of Object.entries(walkthrough.fields)) {
    values.push({ ...first, [name]: min }, { ...first, [name]: max });
  }
  return values;
}

test.each(WALKTHROUGH_NAMES)('%s: matches a real server at both ends of every input', async (name) => {
  const walkthrough = walkthroughOf(name);
  for (const values of choices(walkthrough)) {
    const { before, trace } = runScript(walkthrough, scripts, values);
    const { script, keys: KEYS, args, reply } = trace;
    const words = ['EVAL', script.text, String(KEYS.length), ...KEYS, ...args];
    const redis = new Redis({ commands: new Scripting().commands });
    for (const command of [['FLUSHALL'], ...before, words]) redis.call(...command);
    const replies = await real.pipeline([['FLUSHALL'], ...before, words]);
    const theirs = replies.at(-1)!;
    // The only replies above 0 tell how long a limit still lasts, and on the real server time passes.
    if (Number(reply) > 0) expect(Math.abs(Number(theirs) - Number(reply))).toBeLessThan(TOLERANCE);
    else expect(withoutOrder(theirs)).toEqual(withoutOrder(reply));
    const simulated = await keyspace(async (commands) => commands.map((command) => redis.call(...command)));
    expect(simulated).toEqual(await keyspace((commands) => real.pipeline(commands)));
  }
});

test.each(WALKTHROUGH_NAMES)('%s lists its scripts and restarts the debugger after the right command', async (name) => {
  const walkthrough = walkthroughOf(name);
  const own = await loadScripts(...walkthrough.scripts);
  for (const values of choices(walkthrough)) expect(() => runScript(walkthrough, own, values)).not.toThrow();
  const { exchanges } = frameAfter(name, `1.job-${Object.values(firstValues(walkthrough)).join('-')}`);
  const [command = '', key = ''] = exchanges.at(-1)?.command ?? [];
  expect(walkthrough.opensAfter?.(command, key) ?? true).toBe(true);
  expect(walkthrough.file).toMatch(new RegExp(`^${scripts[walkthrough.scripts[0]!]!.name}-\\d+\\.lua$`));
});

test('adds the job only once the script has run', () => {
  expect(
    frameAfter('addPrioritizedJob')
      .keys.sortedSet(MAIL.prioritized)
      .map(({ member }) => member),
  ).toEqual(['welcome', 'report', 'backup']);
  const end = frameAfter('addPrioritizedJob', `1.to-${END}`);
  const yours = end.keys.sortedSet(MAIL.prioritized).find(({ member }) => member === 'yours');
  expect(unpackPrioritized(yours!.score)).toEqual({ tier: 1, arrival: 4 });
  expect(end.sentence).toMatch(/^The script sent \d+ commands and returned `"yours"`\.$/);
});

test('a step shows the latest command and the keys after it', () => {
  const { steps, commands } = frameAfter('addPrioritizedJob').state.run.trace;
  const zadd = commands.findIndex(({ words }) => words[0] === 'ZADD' && words[1] === MAIL.prioritized);
  const after = steps.findIndex(({ sent }) => sent === zadd + 1);
  const frame = frameAfter('addPrioritizedJob', `1.to-${after}`);
  expect(frame.exchanges.at(-1)?.command).toEqual(commands[zadd]?.words);
  expect(frame.keys.sortedSet(MAIL.prioritized).map(({ member }) => member)).toContain('yours');
  expect(frameAfter('addPrioritizedJob', `1.to-${after - 1}`).keys.string(MAIL.pc)).toBe('4');
});

test.each([
  ['1.job-0-0-1706648400000', 'yours', 'a job without a priority is taken from the wait list'],
  ['1.job-1-0-1706648400000', 'yours', 'the smaller tier goes first'],
  ['1.job-3-0-1706648400000', 'report', 'the larger tier stays'],
  ['1.job-1-5000-1706648400000', 'report', 'a delayed job is not there'],
  ['1.job-1-5000-1706648395000', 'yours', 'a delay that is over is promoted by the sweep'],
])('moveToActive, %s: %s is active, because %s', (link, taken) => {
  expect(frameAfter('moveToActive', `${link}.to-${END}`).keys.list(MAIL.active)).toEqual([taken]);
});

test('inputs have the effects that the lessons describe', () => {
  const commandsOf = (name: WalkthroughName, change: Values): string[] =>
    runScript(walkthroughOf(name), scripts, { ...firstValues(walkthroughOf(name)), ...change }).trace.commands.map(
      ({ words }) => words.join(' '),
    );
  expect(commandsOf('promoteDelayedJobs', { delay: 2000 })).toContain(`ZREM ${MAIL.delayed} invoice yours`);
  expect(commandsOf('promoteDelayedJobs', { delay: 2001 })).toContain(`ZREM ${MAIL.delayed} invoice`);
  const asksForTime = `ZRANGE ${MAIL.delayed} 0 0 WITHSCORES`;
  expect(commandsOf('getNextDelayedTimestamp', {})).toContain(asksForTime);
  expect(commandsOf('getNextDelayedTimestamp', { delay: 0 })).not.toContain(asksForTime);
  expect(commandsOf('moveToDelayed', { failures: 0 })).toContain(`HSET ${MAIL['']}yours delay 1000`);
  expect(commandsOf('moveToDelayed', { failures: 1 })).toContain(`HSET ${MAIL['']}yours delay 2000`);
  expect(commandsOf('retryJob', { priority: 0 })).toContain(`LPUSH ${MAIL.wait} yours`);
  expect(runScript(walkthroughOf('promote'), scripts, { priority: 1, delay: 0 }).trace.reply).toBe(-3);
});

test.each(WALKTHROUGH_NAMES)('%s: shows the replies that the script received', (name) => {
  const { steps, commands } = frameAfter(name).state.run.trace;
  const replay = replayOf(name);
  for (const [position, { sent }] of steps.entries()) {
    replay.act('at', ...placeOf(replay.view().frame.state, position));
    const [exchange] = replay.view().frame.exchanges;
    if (sent === 0) continue;
    expect(exchange?.command).toEqual(commands[sent - 1]?.words);
    // The ids in the stream of events are times, and here no time passes.
    if (exchange?.command[0] !== 'XADD') expect(exchange?.reply).toEqual(commands[sent - 1]?.reply);
  }
});

test.each(WALKTHROUGH_NAMES)('%s: Back undoes a changed input and Forward redoes it', async (name) => {
  const walkthrough = walkthroughOf(name);
  const replay = replayOf(name);
  const shown = (): unknown => [replay.view().frame, replay.view().position];
  for (const values of choices(walkthrough).slice(1)) {
    await replay.open('1.to-1');
    const before = shown();
    replay.act('job', ...Object.values(values));
    await replay.settled();
    const changed = shown();
    expect(replay.view().frame.state.values).toEqual(values);

    await replay.back();
    expect(shown()).toEqual(before);
    await replay.forward();
    expect(shown()).toEqual(changed);

    replay.act('at', 0, 0, 1);
    await replay.back();
    const firstLine = shown();
    // The change is a step, too.
    expect(replay.view()).toMatchObject({ position: 1, frame: { state: { position: 0 } } });
    expect(replay.view().frame.state.values).toEqual(values);
    await replay.back();
    expect(shown()).toEqual(before);
    await replay.forward();
    expect(shown()).toEqual(firstLine);
    await replay.forward();
    expect(replay.view()).toMatchObject({ position: 2, frame: { state: { position: 1 } } });
  }
});

test.each(WALKTHROUGH_NAMES)('%s: every position has a place that leads back to it', (name) => {
  for (const values of choices(walkthroughOf(name))) {
    const replay = replayOf(name);
    replay.act('job', ...Object.values(values));
    const { state } = replay.view().frame;
    const positions = Array.from({ length: state.run.trace.steps.length + 1 }, (_, position) => position);
    expect(positions.map((position) => positionOf(state, placeOf(state, position)))).toEqual(positions);
  }
});

const lastCommand = (run, position) => (position === run.trace.steps.length ? 'end' : sentBefore(run, position));

test.each(WALKTHROUGH_NAMES)('%s: a place keeps its command when BullMQ adds or removes a line', (name) => {
  const { run, stops } = frameAfter(name).state;
  const { steps } = run.trace;
  for (let changed = 1; changed < steps.length; changed += 1) {
    const longer = {
      run: { ...run, trace: { ...run.trace, steps: steps.toSpliced(changed, 0, steps[changed - 1]) } },
      stops: stops.map(({ position }) => ({ position: position < changed ? position : position + 1 })),
    };
    for (const [from, to] of [
      [{ run, stops }, longer],
      [longer, { run, stops }],
    ]) {
      const positions = Array.from({ length: from.run.trace.steps.length + 1 }, (_, position) => position);
      expect(positions.map((position) => lastCommand(to.run, positionOf(to, placeOf(from, position))))).toEqual(
        positions.map((position) => lastCommand(from.run, position)),
      );
    }
  }
});

test.each(Object.entries(NUMBERED_STOPS))('%s still has the stops by which older links are read', (name, numbered) => {
  expect(frameAfter(name).state.stops).toHaveLength(numbered.length);
});

test('Finish and Forward write a place in the link, after a numbered step too', async () => {
  const replay = replayOf('promote');
  await replay.open('1.to-3');
  await replay.forward();
  expect(replay.view()).toMatchObject({ position: 4, frame: { state: { position: 4 } } });
  await replay.goTo(replay.view().length);
  expect(replay.link()).toBe('3.to-3.at-99-0-0._end');
});

test('stepping discards an undone change', () => {
  const replay = replayOf('addPrioritizedJob');
  replay.act('at', 0, 0, 0);
  replay.act('job', 2, 1_706_648_400_000);
  replay.back();
  const { length } = replay.view();
  replay.goTo(length);
  expect(replay.view()).toMatchObject({ position: length - 1, length: length - 1 });
  replay.goTo(0);
  expect(replay.view().position).toBe(0);
});

/** A file of bullmq's `commands` folder. */
function readLua(file: string): string | undefined {
  const path = new URL(`../../../../node_modules/bullmq/dist/esm/commands/${file}`, import.meta.url);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

test.each(WALKTHROUGH_NAMES)('%s: line numbers match the package’s files', (name) => {
  const { file, scripts: names } = walkthroughOf(name);
  const lines = linesOf.get(name)!;
  const text = toText(scripts[names[0]!]!.content);
  expect(lines.map((line) => line.text).join('\n')).toBe(text.trimEnd());
  for (const line of lines) {
    expect(readLua(line.place!.file)!.split('\n')[line.place!.number - 1]!.trimEnd()).toBe(line.text.trimEnd());
  }
  expect(lineRuns(readLua, file).length).toBeGreaterThan(1);
});

test('reports a missing file by name', () => {
  expect(() => lineRuns(() => undefined, 'promote-9.lua')).toThrow('bullmq has no promote-9.lua');
});

test('jumps to a line’s next execution, wrapping round to the first', () => {
  const steps = [step(1, 0), step(2, 1), step(1, 1), step(3, 2)];
  expect([...placesOfLines(steps, 0)]).toEqual([
    [1, 2],
    [2, 1],
    [3, 3],
  ]);
  expect([...placesOfLines(steps, 2)]).toEqual([
    [1, 0],
    [2, 1],
    [3, 3],
  ]);
  const commands = [
    { words: ['ZREM', 'delayed', 'a'], reply: 1, line: 1 },
    { words: ['LPUSH', 'wait', 'a'], reply: 1, line: 1 },
    { words: ['DEL', 'wait'], reply: 1, line: 3 },
  ];
  const trace = { ...frameAfter('promote').state.run.trace, steps, commands };
  expect(placesOfKeys(trace, 0).get('delayed')).toBe(1);
  expect(placesOfKeys(trace, 0).get('wait')).toBe(3);
  expect(placesOfKeys(trace, 3).get('wait')).toBe(4);
});

describe.each(WALKTHROUGH_NAMES)('the goal of %s', (name) => {
  const isReached = (link: string): boolean => {
    const scenario = scriptScenario(name, walkthroughOf(name), scripts, linesOf.get(name)!);
    return scenario.goals![0]!.isReached(new Replay(scenario, link).view().frame);
  };

  test('is reached by the last of its actions, and not at the start', () => {
    const solution = solutions[name];
    expect(isReached('')).toBe(false);
    expect(isReached(solution.split('.').slice(0, -1).join('.'))).toBe(false);
    expect(isReached(solution)).toBe(true);
  });
});

test.each<[name: keyof typeof solutions, link: string]>([
  ['counter-wrap', '1.job-1.to-99'],
  ['paused-duplicates', '1.job-300000.to-999'],
])('the goal of %s is not reached by the near miss %s', (name, link) => {
  const scenario = scriptScenario(name, walkthroughOf(name), scripts, linesOf.get(name)!);
  expect(scenario.goals![0]!.isReached(new Replay(scenario, link).view().frame)).toBe(false);
});

test('an outcome marks only the entries that changed', async () => {
  const { changes } = await outcomeOf('equal-scores');
  const marked = changes.flatMap(({ before, after }) => before.concat(after)).filter(({ isChanged }) => isChanged);
  expect(marked).toMatchObject([
    { text: 'yours', score: 2 ** 32 + 2 },
    { text: 'yours', score: 2 ** 32 },
  ]);
});

test('no two goals have the same name', () => {
  const names = [...walkthroughs.values()].map(({ goal }) => goal.name);
  expect(new Set(names).size).toBe(names.length);
});

test.each(WALKTHROUGH_NAMES)('%s: every sentence fits the status line', (name) => {
  const replay = replayOf(name);
  for (let position = 0; position <= replay.view().frame.state.run.trace.steps.length; position += 1) {
    replay.act('at', ...placeOf(replay.view().frame.state, position));
    expect(replay.view().frame.sentence.length).toBeLessThanOrEqual(MAX_SENTENCE);
  }
});

test('a script folds to the lines that ran and their neighbours', () => {
  const lines = sourceLines('a\nb\nc\nd\ne\nf', [['letters.lua', 1, 6]]);
  expect(foldTo(lines, new Set([2]))).toEqual([{ lines: lines.slice(0, 3) }, { hidden: lines.slice(3) }]);
});

test('tokenises Lua without losing text', () => {
  const line = 'local n = rcall("INCR", key) -- the next "number"';
  expect(piecesOf(line).map(({ kind }) => kind)).toEqual(['keyword', 'plain', 'string', 'plain', 'comment']);
  expect(
    piecesOf(line)
      .map(({ text }) => text)
      .join(''),
  ).toBe(line);
});
