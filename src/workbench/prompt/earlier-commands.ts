import { formatLine } from './format-line.ts';
import type { CliSession } from './session.ts';

/** What is longer is run when it is pasted, and not offered again: a field is not the place for it. */
export const MAX_CHARS = 20_000;

const MAX_RECALLED = 1_000;

/** The commands that the arrow keys bring back into the field. */
export class EarlierCommands {
  readonly #session: CliSession;
  /** What was run from here; the session has it only once it is done. */
  #asked: readonly string[] = [];
  /** The earlier command that the field shows, perhaps edited. It is empty on the reader's new line. */
  #recalled = '';
  /** The text that the reader left in the field, by the command that it started from. */
  readonly #unsent = new Map<string, string>();

  constructor(session: CliSession) {
    this.#session = session;
  }

  /** Records commands that were run, and starts a new line. Unsent lines join the history, so that Up still finds them. */
  add(commands: readonly (readonly string[])[]): void {
    this.#unsent.delete(this.#recalled);
    this.#asked = [...this.#asked, ...this.#unsent.values(), ...asTyped(commands)].slice(-MAX_RECALLED);
    this.#unsent.clear();
    this.#recalled = '';
  }

  /** Adds a line that was never run as it is. The arrow keys can't move past several lines, so those are skipped. */
  keep(line: string): void {
    if (line.trim() !== '' && !line.includes('\n')) this.#asked = [...this.#asked, line];
  }

  /**
   * Goes so many commands back, or forward.
   * @param draft what is in the field
   * @returns what is to be there; undefined where there is nothing further
   */
  move(steps: number, draft: string): string | undefined {
    const lines = ['', ...new Set([...commandsOf(this.#session), ...this.#asked].toReversed())];
    // Clearing the session can remove the recalled command, and either key then leads to the new line.
    const at = lines.indexOf(this.#recalled);
    const next = at === -1 ? '' : lines[at + steps];
    if (next === undefined) return undefined;
    if (draft.trim() === '' || draft === this.#recalled) this.#unsent.delete(this.#recalled);
    else if (at === -1) this.keep(draft);
    else this.#unsent.set(this.#recalled, draft);
    this.#recalled = next;
    return this.#unsent.get(next) ?? next;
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
    .map(formatLine);
}
