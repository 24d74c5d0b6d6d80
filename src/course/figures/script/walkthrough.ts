import type { Reply } from '#engine/redis/index.ts';
import type { Goal, Whole } from '#engine/replay/index.ts';
import { jobKey, MAIL, type Queue, type QueuePart, type ScriptName, type Scripts } from '#engine/queue/index.ts';
import type { ScriptFile } from './script-files.ts';
import type { TourDefinition } from './tour/stop.ts';

/** An input that the reader can change. `first` is its default. */
export interface Field extends Whole {
  readonly label: string;
  readonly first: number;
}

/** A queue named `mail` and its server. */
export interface QueueSetup {
  readonly queue: Queue;
  /** The same queue, for a client whose clock is `ms` ahead. */
  readonly queueAhead: (ms: number) => Queue;
  /** Sends a raw command. */
  readonly call: (...words: string[]) => void;
  /** The walkthrough’s scripts, for calling one directly. */
  readonly scripts: Scripts;
  /** Advances the clock. */
  readonly pass: (ms: number) => void;
}

/** The state that a challenge is checked against. */
export interface Moment {
  readonly values: Values;
  /** A watched key’s members: by score, or from left to right for a list. */
  readonly members: (part: QueuePart) => readonly string[];
  /** A sorted set’s scores, in order. */
  readonly scores: (part: QueuePart) => readonly number[];
  /** A field of the watched hash. */
  readonly field: (name: string) => string | undefined;
  readonly isDebugging: boolean;
  readonly hasEnded: boolean;
  /** Undefined until the script has ended. */
  readonly reply: Reply | undefined;
}

/** One run of a BullMQ script on a prepared queue. */
export interface Walkthrough<Name extends string = string> {
  readonly title: string;
  /** The script's file in the bullmq package. */
  readonly file: ScriptFile;
  /** The traced script first, then any that the setup needs. */
  readonly scripts: readonly ScriptName[];
  /** The keys that the debugger shows. */
  readonly watch: readonly QueuePart[];
  /** The job whose hash is also watched. */
  readonly job?: string;
  readonly fields: Readonly<Record<Name, Field>>;
  readonly tour: TourDefinition;
  /** The challenge. Its name must be unique among walkthroughs. */
  readonly goal: Pick<Goal<unknown>, 'name' | 'text'> & { readonly isReached: (moment: Moment) => boolean };
  /** When an input changes, the debugger restarts after the first matching command. Defaults to the first line. */
  readonly opensAfter?: (command: string, key: string) => boolean;
  /** Prepares the queue. */
  setUp(setup: QueueSetup, values: Readonly<Record<Name, number>>): void;
  /** Calls the script. */
  run(setup: QueueSetup, values: Readonly<Record<Name, number>>): void;
}

/** Inputs by field name. */
export type Values = Readonly<Record<string, number>>;

/** Type-checks a walkthrough against its field names. */
export function defineWalkthrough<Name extends string>(walkthrough: Walkthrough<Name>): Walkthrough {
  return walkthrough;
}

/** The full name of a queue key, or of the watched job's hash. */
export function keyOf({ job = '' }: Walkthrough, part: QueuePart | 'hash'): string {
  return part === 'hash' ? jobKey(MAIL, job) : MAIL[part];
}

export function watchedKeys({ watch, job }: Walkthrough): readonly string[] {
  return [...watch.map((part) => MAIL[part]), ...(job === undefined ? [] : [jobKey(MAIL, job)])];
}

/** The default inputs. */
export function firstValues({ fields }: Walkthrough): Values {
  return Object.fromEntries(Object.entries(fields).map(([name, { first }]) => [name, first]));
}
