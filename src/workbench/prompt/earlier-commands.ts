import { formatCommand } from '#engine/redis/index.ts';
import type { CliSession } from './session.ts';

/** What is longer is run when it is pasted, and not offered again: a field is not the place for it. */
export const MAX_CHARS = 20_000;

const MAX_RECALLED = 1_000;

/** The commands that the arrow keys bring back into the field. */
export class EarlierCommands {
  readonly #session: CliSession;
  /** What was run from here; the session has it only once it is done. */
  #asked: readonly string[] = [];
  /** How many commands ago the one in the field was typed; 0: it is the reader's own. */
  #ago = 0;
  #own = '';

  constructor(session: CliSession) {
    this.#session = session;
  }

  add(commands: readonly (readonly string[])[]): void {
    this.#asked = [...this.#asked, ...asTyped(commands)].slice(-MAX_RECALLED);
  }

  /** Tells that the field holds the reader's own text again. */
  leave(): void {
    this.#ago = 0;
  }

  /**
   * Goes so many commands back, or forward.
   * @param draft what is in the field
   * @returns what is to be there; undefined where there is nothing further
   */
  move(steps: number, draft: string): string | undefined {
    const typed = [...new Set([...commandsOf(this.#session), ...this.#asked].toReversed())];
    const next = Math.min(Math.max(this.#ago + steps, 0), typed.length);
    if (next === this.#ago) return undefined;
    if (this.#ago === 0) this.#own = draft;
    this.#ago = next;
    return next === 0 ? this.#own : typed[next - 1];
  }
}

/** The last commands on show as they would be typed. */
function commandsOf(session: CliSession): string[] {
  const actions = session.log().slice(-MAX_RECALLED);
  return asTyped(actions.filter(({ name }) => name === 'run').map(({ args }) => args.map(String)));
}

/** Commands as lines for the field, the last of them, without those that are too long for it. */
function asTyped(commands: readonly (readonly string[])[]): string[] {
  return commands
    .slice(-MAX_RECALLED)
    .filter((words) => words.join(' ').length <= MAX_CHARS)
    .map(formatCommand);
}
