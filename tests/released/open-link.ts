/** Opens a link as the site would, but without a browser. */
import type { ScriptState } from '#course/figures/script/scenario.ts';
import { diagnoseInput } from '#engine/diagnosis/pipeline.ts';
import { parseInput } from '#engine/diagnosis/parse/input.ts';
import { fromFragment } from '#engine/diagnosis/share/link.ts';
import { Scripting } from '#engine/lua/index.ts';
import { CliSession } from '#workbench/prompt/session.ts';
import { Simulation } from '#workbench/prompt/simulation.ts';
import { redirectFor } from '#progress/redirect.ts';
import { contentOf, type Content } from '#engine/redis/index.ts';
import { Frames } from '#engine/replay/frames.ts';
import { decodeLog, Replay } from '#engine/replay/index.ts';
import { readInput, readInputs } from '#tools/inspector/use-saved-input.ts';
import { ReplacedSessions } from '#tools/playground/replaced-sessions.ts';
import { figuresOn, loadScenario } from './figures.ts';

export interface Opened {
  /** The message shown to the reader; empty if the link opened whole. */
  readonly problem: string;
  readonly steps: number;
  /** Set for a script's walkthrough. */
  readonly script?: ScriptState | undefined;
  /** Whether the figure runs BullMQ's own client, whose timing varies between versions. */
  readonly runsBullmq?: boolean;
  readonly keys: ReadonlyMap<string, Content>;
}

/** @throws if the link leads to no figure or tool */
export async function openLink(link: string): Promise<Opened> {
  const { pathname, searchParams, hash } = new URL(redirectFor(link) ?? link, 'http://localhost');
  if (pathname === '/playground/') return openPlayground((session) => session.open(hash.slice(1)));
  if (pathname !== '/inspect/') return openFigure(pathname, searchParams);
  const linked = await fromFragment(hash.slice(1));
  if (!linked) throw new Error(`The inspector refuses ${link}`);
  return openPaste(linked.text, linked.at ?? 0);
}

/** Opens what a page saved in sessionStorage. */
export async function openSession(path: string, key: string, text: string): Promise<Opened> {
  if (key === 'playground') return openPlayground((session) => session.open(text));
  if (key === 'playground-replaced')
    return openPlayground((session) => {
      const replaced = new ReplacedSessions(session);
      replaced.load(text);
      replaced.restore();
    });
  if (key.startsWith('inspected')) {
    const input = key === 'inspected' ? readInput(text) : readInputs(text)[0];
    if (!input) throw new Error(`The inspector cannot read what it saved as ${key}`);
    return openPaste(input.text, input.pastedAt);
  }
  return openLink(`${path}?${key}=${text}`);
}

async function openFigure(path: string, query: URLSearchParams): Promise<Opened> {
  const placed = figuresOn(path).find(({ id }) => query.has(id));
  if (!placed) throw new Error(`${path} has no figure for ?${query}: add it to src/progress/moves.ts`);
  const scenario = await loadScenario(placed);
  const replay = new Replay(scenario, placed.opening, placed.earlierOpening);
  await replay.open(query.get(placed.id)!);
  const { problem, position, frame } = replay.view();

  // A frame holds only the keys that its drawing watches, so read the simulator itself.
  const frames = new Frames(scenario);
  await frames.replay(decodeLog(scenario, replay.linkWithOpening()).log!);
  const { db } = frames.redis;
  return {
    problem,
    steps: position,
    script: placed.figure === 'script' ? (frame.state as ScriptState) : undefined,
    runsBullmq: scenario.finish !== undefined,
    keys: new Map([...db.keys()].map((key) => [key, contentOf(db.get(key)!)])),
  };
}

async function openPlayground(open: (session: CliSession) => unknown): Promise<Opened> {
  const simulation = new Simulation();
  simulation.useScripting(Scripting);
  const session = new CliSession((log) => simulation.replay(log), { log: [], shown: simulation.replay([]).shown });
  await open(session);
  const { problem, lines, keys } = session.view();
  return {
    problem,
    steps: lines.filter(({ kind }) => kind !== 'at').length,
    keys: new Map(keys.pictures.map(({ key, content }) => [key, content])),
  };
}

function openPaste(text: string, now: number): Opened {
  const input = parseInput(text);
  const keys = diagnoseInput(input, now).keys.map(({ key: { name, elements } }): [string, Content] => [
    name,
    elements.every(({ score }) => score !== undefined)
      ? { type: 'zset', members: elements.map(({ member, score }) => ({ member, score: score! })) }
      : { type: 'list', elements: elements.map(({ member }) => member) },
  ]);
  return {
    problem: input.error ?? input.paste.problems.map((problem) => JSON.stringify(problem)).join('\n'),
    steps: 0,
    keys: new Map(keys),
  };
}
