import { cleanLogText } from '../clean.ts';
import { parseCommand } from '../commands/command.ts';
import { joinWrappedLines, type JoinedLine } from './wrapped.ts';

/** Rules out most lines before the slower command parser sees them. */
const MAY_BE_COMMAND =
  /-cli\b|> ?\w|[$#%] \w|^\s*[A-Za-z]{3,20} +[^\s:]{1,200}:\S|^\s*(?:CONFIG|CLIENT|INFO|KEYS) \S+(?: \S+)?$|\.\w+\(['"]/;
const FILLER = /^(?:$|```|Warning: |AUTH failed|Output:)/;

/** The command whose output a line is in. */
export interface CommandContext {
  readonly words: readonly string[];
  readonly line: number;
  /** The first line of its output. */
  replyLine?: number;
}

/** The lines of a paste, which can be blanked without changing their numbers. */
export class PasteLines {
  /** Cleaned, unwrapped and without log prefixes. Blanking doesn't affect these. */
  readonly lines: readonly string[];
  readonly #text: string;
  readonly #pasted: readonly string[];
  readonly #joined: readonly JoinedLine[];
  readonly #isBlanked: boolean[];
  #command: CommandContext | undefined;
  #scanned = 0;

  constructor(text: string) {
    this.#text = text;
    this.#pasted = text.split(text.includes('\r') ? /\r{0,2}\n|\r/ : '\n');
    this.#joined = joinWrappedLines(this.#pasted.map(cleanLogText));
    this.lines = this.#joined.map((line) => line.text);
    this.#isBlanked = this.lines.map(() => false);
  }

  /** The text as it was pasted, except for the blanked lines. */
  get rest(): string {
    if (!this.#isBlanked.includes(true)) return this.#text;
    const rest = [...this.#pasted];
    let start = 0;
    for (const [index, { span }] of this.#joined.entries()) {
      if (this.#isBlanked[index]) rest.fill('', start, start + span);
      start += span;
    }
    return rest.join('\n');
  }

  /** A trimmed line, or an empty string if it is blanked or out of range. */
  line(index: number): string {
    return this.#isBlanked[index] ? '' : (this.lines[index]?.trim() ?? '');
  }

  blank(start: number, end = start + 1): void {
    this.#isBlanked.fill(true, start, end);
  }

  /** The command on or above a line, unless an empty line has ended its output. Ask in ascending order of line. */
  commandAt(index: number): CommandContext | undefined {
    for (; this.#scanned <= index; this.#scanned += 1) {
      const text = this.line(this.#scanned).slice(0, 1000);
      const command = !text.startsWith('{') && MAY_BE_COMMAND.test(text) ? parseCommand(text) : undefined;
      if (command) this.#command = { words: command.words, line: this.#scanned };
      else if (text === '' && this.#command?.replyLine !== undefined) this.#command = undefined;
      else if (this.#command && !FILLER.test(text)) this.#command.replyLine ??= this.#scanned;
    }
    return this.#command;
  }
}

/** Whether a command's output consists of the reader's keys, ids or values. */
export const returnsData = (command: CommandContext | undefined): boolean =>
  /^(?:z\w+|h(?:m?get|getall|scan|vals|keys)|l(?:range|index)|[lr]pop|smembers|s?scan|keys|m?get|x\w*range)$/i.test(
    command?.words[0] ?? '',
  );

/** Whether an object holds a job or job counts, which the next parser needs. */
export const hasQueueFields = (text: string): boolean =>
  /\b(?:failedReason|attemptsMade|opts|processedOn|waiting|delayed)["']?(?:: ?[\d"'{]| ?=>)/.test(text);
