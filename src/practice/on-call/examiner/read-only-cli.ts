import { Scripting } from '#engine/lua/index.ts';
import { ErrorReply } from '#engine/redis/index.ts';
import { commandAction, type Action } from '#engine/replay/index.ts';
import { decodeWrite } from '#engine/runtime/index.ts';
import type { Scene } from '../scene.ts';
import { Cli, type CommandLine, type Line } from '#workbench/prompt/cli.ts';
import { readLines } from '#workbench/prompt/lines.ts';
import { formatCompactly } from './format-compactly.ts';

/** Scripts run on the page's thread here, so an endless loop must be stopped quickly. */
const MAX_SCRIPT_UNITS = 100_000;

const NO_CLIENTS = 'This is a copy of the keys, so the application’s connections and workers are not part of it.';

class BriefScripting extends Scripting {
  constructor() {
    super({ maxUnits: MAX_SCRIPT_UNITS });
  }
}

/** A redis-cli on the keys that a run left, with the clock stopped at the end of the run. */
export class ReadOnlyCli extends Cli {
  readonly #queue: string;

  constructor({ queue, writes, startTime, now }: Scene) {
    super(BriefScripting, formatCompactly);
    this.#queue = queue;
    for (const { at, words } of writes.map(decodeWrite)) {
      this.now = startTime + at;
      this.redis.run(words);
    }
    this.now = now;
    this.redis.refuseWrite = (name) =>
      new ErrorReply(`READONLY ${name.toUpperCase()} is a write command, and this copy of the keys is read-only.`);
  }

  override do(action: Action): Line {
    const line = super.do(action);
    if (line.kind !== 'command') return line;
    if (/^(?:client list|info|xread .*block)/i.test(line.command)) return { ...line, remark: NO_CLIENTS };
    const key = this.#findIntendedKey(line.command);
    return key ? { ...line, remark: `Did you mean ${key}?` } : line;
  }

  /** The key that a command's first argument names, if all or part of the queue's prefix was left off. */
  #findIntendedKey(command: string): string | undefined {
    const [name = '', typed] = readLines(command).commands[0] ?? [];
    const keys = new Set(this.redis.db.keys());
    if (!typed || keys.has(typed) || /^(?:echo|ping)$/i.test(name)) return undefined;
    const [prefix] = this.#queue.split(':');
    return [this.#queue, prefix].map((start) => `${start}:${typed}`).find((key) => keys.has(key));
  }

  /** Runs one command, written as it would be typed. Throws if it is not one. */
  ask(command: string): CommandLine {
    const [words] = readLines(command).commands;
    const line = words && this.do(commandAction(words));
    if (line?.kind !== 'command') throw new Error(`Not a Redis command: ${command}`);
    return line;
  }
}
