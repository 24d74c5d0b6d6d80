import { jobKey, MAIL, SCORES_PER_MS } from '#engine/queue/index.ts';
import { ErrorReply, Redis } from '#engine/redis/index.ts';
import { KeyView } from '#engine/replay/index.ts';
import { locateCommand, locateLine, readLocal, type Anchor } from '../anchors.ts';
import type { ScriptRun } from '../run-script.ts';
import type { SourceLine } from '../source-lines.ts';
import { keyOf, watchedKeys, type Walkthrough } from '../walkthrough.ts';
import type { RunSlot, StopDefinition } from './stop.ts';

export const OPENING_TEXT = 'These are the keys that the script will find.';
const JOB_KEYS = [MAIL.delayed, MAIL.wait, MAIL.prioritized, MAIL.active];

/** A job's passage from one key to another. */
interface Move {
  readonly job: string;
  readonly from: string;
  /** Undefined while the script is holding the job. */
  readonly to: string | undefined;
  /** The watched keys just before the job left. */
  readonly before: KeyView;
}

export interface Stop extends Anchor {
  readonly title: string;
  readonly text: string;
  /** The command that the highlighted line sends. */
  readonly verb?: string | undefined;
  /** The keys that it uses, in order. */
  readonly touched: readonly string[];
  /** Its last argument and its reply, to highlight the members that they name. */
  readonly mentioned: readonly string[];
  /** The watched keys before the highlighted line. */
  readonly before: KeyView;
  /** Every move so far. */
  readonly moves: readonly Move[];
  /** The jobs that the script has created so far. */
  readonly created: readonly string[];
  /** The jobs that it has created or removed, and has yet to add to a key. */
  readonly held: readonly string[];
  /** The key in which the highlighted line looked for a job. */
  readonly lookedIn?: string | undefined;
  /** The same key, if it found none. */
  readonly foundNothingIn?: string | undefined;
  readonly hasFailed: boolean;
  /** The highest score that is due, if the highlighted line looks for due jobs or works out a slot. */
  readonly dueBound?: number | undefined;
  /** The slots that the highlighted line works out. */
  readonly runSlots?: readonly RunSlot[];
  /** How long the lock lasts, if the highlighted line takes one. */
  readonly lockMs?: number | undefined;
}

/** The stop index of the queue before the script runs. */
export const BEFORE_START = -1;

/** What the tour shows before its first stop: the first line to run, and the untouched keys. */
export function openingStop({ trace }: ScriptRun, keys: KeyView): Stop {
  return {
    position: 0,
    line: trace.steps[0]!.line,
    command: -1,
    title: 'Before the script runs',
    text: OPENING_TEXT,
    touched: [],
    mentioned: [],
    before: keys,
    moves: [],
    created: [],
    held: [],
    hasFailed: false,
  };
}

/** Resolves a walkthrough's stops against one run. The last stop also runs the rest of the script. */
export function buildTour(walkthrough: Walkthrough, run: ScriptRun, lines: readonly SourceLine[]): readonly Stop[] {
  const { steps, commands } = run.trace;
  const watched = watchedKeys(walkthrough);
  const snapshots = snapshotsOf(run, watched);

  function locate({ at }: StopDefinition): Anchor | undefined {
    if ('line' in at) return locateLine(run, (line) => lines[line - 1]!.text.includes(at.line));
    const key = keyOf(walkthrough, at.key);
    return locateCommand(
      run,
      commands.findIndex(({ words }) => words[0] === at.command && words[1] === key),
    );
  }

  const stops = walkthrough.tour.stops
    .flatMap((definition): Stop[] => {
      const anchor = locate(definition);
      if (!anchor) return [];
      const { words = [], reply = null } = commands[anchor.command] ?? {};
      const keys = snapshots[anchor.command + 1]!;
      const local = (name: string): string => readLocal(run, anchor, name);
      const isCommand = commands[anchor.command]?.line === anchor.line;
      const [verb, target = ''] = isCommand ? words : [];
      // `promoteJobs()` reads up to the largest possible score, which is not a time.
      const isSweep = verb === 'ZRANGEBYSCORE' && target === MAIL.delayed && Number(words[3]) < Number.MAX_VALUE;
      const isFetch = isSweep || verb === 'RPOPLPUSH' || verb === 'ZPOPMIN';
      const isLock = verb === 'SET' && target.endsWith(':lock');
      const context = { args: words.slice(2), reply, keys, local };
      const clock = definition.clock?.(context);
      return [
        {
          ...anchor,
          title: definition.title,
          text: definition.explain(context),
          verb,
          touched: isCommand ? words.filter((word) => watched.includes(word)) : [],
          mentioned: words.slice(-1).concat(Array.isArray(reply) ? reply.map(String) : []),
          before: isCommand ? snapshots[anchor.command]! : keys,
          ...followJobs(run, snapshots, anchor.command + 1),
          lookedIn: isFetch ? target : undefined,
          foundNothingIn: isFetch && (reply === null || String(reply) === '') ? target : undefined,
          hasFailed: reply instanceof ErrorReply,
          dueBound: isSweep ? Number(words[3]) : undefined,
          ...(clock && { dueBound: (clock.now + 1) * SCORES_PER_MS - 1, runSlots: clock.slots }),
          ...(isLock && {
            lockMs: Number(words.at(-1)),
            touched: [MAIL.active],
            mentioned: target.split(':').slice(-2, -1),
          }),
        },
      ];
    })
    .toSorted((a, b) => a.position - b.position);
  const jobs = followJobs(run, snapshots, commands.length);
  return [...stops.slice(0, -1), { ...stops.at(-1)!, position: steps.length, ...jobs }];
}

/** The key that holds each job. */
function locateJobs(keys: KeyView): Map<string, string> {
  return new Map(
    JOB_KEYS.flatMap((key) =>
      [...keys.list(key), ...keys.sortedSet(key).map(({ member }) => member)].map((job) => [job, key] as const),
    ),
  );
}

/** What has happened to the jobs up to a snapshot. A job that the script deletes has not moved. */
function followJobs(
  { trace }: ScriptRun,
  snapshots: readonly KeyView[],
  end: number,
): Pick<Stop, 'moves' | 'created' | 'held'> {
  const places = snapshots.slice(0, end + 1).map(locateJobs);
  const survivors = locateJobs(snapshots.at(-1)!);
  const wasSent = (verb: string, job: string, until?: number): boolean =>
    trace.commands.slice(0, until).some(({ words }) => words[0] === verb && words[1] === jobKey(MAIL, job));
  const isKept = (job: string): boolean =>
    (survivors.has(job) || trace.reply instanceof ErrorReply) && !wasSent('DEL', job);
  const moves = places.slice(0, -1).flatMap((place, index) =>
    [...place]
      .filter(([job, key]) => isKept(job) && places[index + 1]!.get(job) !== key)
      .map(([job, from]) => {
        const arrival = places.slice(index + 1).find((later) => later.has(job));
        return { job, from, to: arrival?.get(job), before: snapshots[index]! };
      }),
  );
  const created = [...survivors.keys()].filter(
    (job) => !(places[0]!.has(job) && isKept(job)) && wasSent('HMSET', job, end),
  );
  const held = [...new Set([...moves.map(({ job }) => job), ...created])].filter((job) => !places[end]!.has(job));
  return { moves, created, held };
}

/** The keys before the script, and then after each of its commands. */
export function snapshotsOf({ before, trace }: ScriptRun, keys: readonly string[]): readonly KeyView[] {
  const redis = new Redis();
  for (const words of before) redis.call(...words);
  const snapshots = [new KeyView(redis, keys)];
  for (const { words } of trace.commands) {
    redis.call(...words);
    snapshots.push(KeyView.of(redis, keys, snapshots.at(-1)));
  }
  return snapshots;
}
