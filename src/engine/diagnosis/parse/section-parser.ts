import { monitoredIn } from '#engine/redis/index.ts';
import { matchBlock } from './block.ts';
import type { Command } from './commands/command.ts';
import { isSensitive } from './commands/credentials.ts';
import type { Section } from './commands/sections.ts';
import { parseDump } from './content/dump.ts';
import { isRedisData } from './content/evidence.ts';
import { groupReplies } from './content/group.ts';
import { interpretReply } from './content/interpret.ts';
import { beginsCliReply, beginsReply, findReplyStart } from './formats/boundaries.ts';
import { parseReply } from './formats/index.ts';
import { isNoise } from './noise.ts';
import type { PastedReply } from './paste.ts';
import { Problems } from './problems.ts';
import { isCode } from './prose.ts';
import { isCountsHeader, opensIndentedCounts, opensQueueData } from './queue-data.ts';
import { isLarge } from './score.ts';
import { isList, isWord, type Cut, type Reading, type Value } from './value.ts';
import { writtenBy } from './written.ts';

/** Commands that name no key, so they are of no use without a reply. */
const KEYLESS = /^(?:exit|quit|clear|help|select|ping|multi|discard|monitor|info|client|config|echo)$/i;
/** Commands whose output is skipped as noise or extracted earlier in the pipeline. */
const NO_OUTPUT = /^(?:exit|quit|clear|select|auth|ping|multi|info|client)$/i;
const WRITES = /^(?:zadd|hm?set|[lr]push|sadd|set|auth|hello)$/i;
/** “Why is the score 6990432092160003 and not a timestamp?” */
const SCORE_IN_PROSE = /\bscore\D{1,40}(\d{10,17})\b/i;
const UNMATCHED =
  'These replies could not be matched to their commands with certainty. Run the commands one at a time, or take a snapshot';

/** Pairs commands with their replies, one section at a time. Line numbers are zero-based. */
export class SectionParser {
  readonly replies: PastedReply[] = [];
  readonly problems = new Problems();
  /** The line of the last reply or unanswered command, or -1. */
  lastLine = -1;
  readonly #lines: readonly string[];
  /** Commands sent since MULTI. */
  readonly #queued: (readonly string[])[] = [];

  constructor(lines: readonly string[]) {
    this.#lines = lines;
  }

  parse(section: Section): void {
    const { first, end } = section;
    // An aborted or discarded transaction leaves its commands behind.
    if (section.commands.some(({ words }) => /^multi$/i.test(words[0] ?? ''))) this.#queued.length = 0;
    const last = section.commands.at(-1);
    const commands = section.commands.filter(
      (command) => !NO_OUTPUT.test(command.words[0] ?? '') || (command === last && command.isSeparate),
    );
    if (commands.length > 1) this.#parseBlock({ ...section, commands });
    else this.#parseOutput(first, end, commands[0] ?? last);
  }

  #parseBlock(section: Section): void {
    const { commands, first, end } = section;
    const block = matchBlock(this.#lines, section);
    const separate = commands.findLastIndex(({ isSeparate }) => isSeparate);
    if (separate > 0 && !block.hasSeveralReplies) {
      for (const { words } of commands.slice(0, separate)) this.#addUnanswered(words, first - 1);
      this.parse({ commands: commands.slice(separate), first, end });
      return;
    }
    for (const [at, { words, cut }] of commands.entries()) {
      const reading = block.replies[at];
      if (reading) this.#addReply(reading.values[0]!, words, reading.cut ?? cut);
      else this.#addUnanswered(words, first - 1);
    }
    if (block.isAmbiguous) this.problems.add(first, UNMATCHED);
    this.#parseOutput(block.end, end, undefined);
  }

  /** Parses the reply to one command, if there is one, and whatever follows it. */
  #parseOutput(first: number, end: number, sent: Command | undefined): void {
    let pending = sent?.isOpaque ? undefined : sent;
    for (let at = pending && !pending.isRaw ? findReplyStart(this.#lines, first, end, pending) : first; at < end;) {
      const text = this.#lines[at]!;
      const monitored = monitoredIn(text);
      if (monitored) this.#addCommand(monitored, at);
      if (pending && text.trim() === 'QUEUED') this.#queued.push(pending.words);
      // What follows a status reply, or the blank line left by an extracted report, is not this command's output.
      const isAnswered = /^\s*(?:OK|PONG)?$/.test(text) && NO_OUTPUT.test(pending?.words[0] ?? '');
      if (monitored || isAnswered || text.trim() === 'QUEUED') pending = undefined;
      if (monitored || isNoise(text)) {
        at += 1;
        continue;
      }
      const reading = parseReply(this.#lines, at, end, pending);
      if (!reading) {
        at = this.#skipUnrecognised(at, end, isSensitive(sent?.words ?? []));
        continue;
      }
      const cut = reading.cut ?? sent?.cut;
      if (pending) this.#addAnswer({ ...reading, cut }, pending);
      else this.#addWithoutCommand({ ...reading, cut }, at, sent?.isOpaque === true);
      if (!pending?.repeats) pending = undefined;
      at = reading.end;
    }
    if (pending && !pending.repeats) this.#addUnanswered(pending.words, first - 1);
  }

  #addAnswer({ values, cut, notes = [] }: Reading, { words, repeats }: Command): void {
    if (isSensitive(words)) return;
    for (const { line, message } of notes) this.problems.add(line, message);
    const [first] = values;
    if (/^exec$/i.test(words[0]!) && isList(first)) {
      const queued = this.#queued.splice(0);
      for (const [at, value] of first.items.entries()) this.#addReply(value, queued[at] ?? []);
      return;
    }
    const replies = repeats && values.length > 1 ? values : groupReplies(values);
    for (const [at, value] of replies.entries()) this.#addReply(value, at === 0 || repeats ? words : [], cut);
  }

  /** Keeps only recognisable Redis data, unless the text follows a Redis call whose key is unknown. */
  #addWithoutCommand({ values, cut, notes = [], isLabelled }: Reading, at: number, followsCall: boolean): void {
    const dumped = parseDump(values);
    for (const [words, value] of dumped) this.#addReply(value, words, cut);
    if (dumped.length > 0) return;
    const text = this.#lines[at]!;
    const isTrusted = isLabelled || (followsCall && !isCode(text));
    let isExplained = isLabelled;
    for (const value of groupReplies(values)) {
      const command = toCommand(value);
      const problems = new Problems();
      const content = command ? undefined : interpretReply(value, [], problems);
      if (command) this.#addCommand(command, value.line);
      else if (!isTrusted && !(content ? isRedisData(content, text) : beginsCliReply(text))) continue;
      if (content) this.#push({ command: undefined, content, cut }, value.line);
      this.problems.addAll(problems);
      isExplained = true;
    }
    if (isExplained) for (const { line, message } of notes) this.problems.add(line, message);
    else this.#addProse(at, text);
  }

  #addReply(value: Value, words: readonly string[], cut?: Cut): void {
    if (isSensitive(words)) return;
    const written = value.kind === 'error' ? undefined : writtenBy(words);
    const content = written ?? interpretReply(value, words, this.problems);
    if (content) this.#push({ command: words.length > 0 ? words : undefined, content, cut }, value.line);
  }

  #addUnanswered(words: readonly string[], line: number): void {
    if (words.length > 0 && !KEYLESS.test(words[0]!)) this.#addCommand(words, line);
  }

  #addCommand(words: readonly string[], line: number): void {
    if (!isSensitive(words)) this.#push({ command: words, content: writtenBy(words) ?? { kind: 'unanswered' } }, line);
  }

  #push(reply: PastedReply, line: number): void {
    this.replies.push(reply);
    this.lastLine = line;
  }

  #addProse(at: number, text: string): void {
    const [, score] = SCORE_IN_PROSE.exec(text) ?? [];
    if (score) this.#addReply({ kind: 'bare', bytes: score, line: at }, []);
    else this.problems.addUnrecognised(at, text);
  }

  /** Reports a run of unrecognised lines once, and returns the index of the line after it. */
  #skipUnrecognised(at: number, end: number, mayBeSecret: boolean): number {
    this.#addProse(at, mayBeSecret ? '' : this.#lines[at]!);
    let next = at + 1;
    for (; next < end; next += 1) {
      const text = this.#lines[next]!;
      if (isNoise(text) || beginsReply(text) || monitoredIn(text)) break;
      if (opensQueueData(this.#lines, next) || opensIndentedCounts(this.#lines, next) || isCountsHeader(text)) break;
    }
    return next;
  }
}

/** Append-only files, packet captures and some dumps store commands as arrays. */
function toCommand(value: Value): readonly string[] | undefined {
  if (!isList(value) || !isWord(value.items[0]) || !WRITES.test(value.items[0].bytes)) return undefined;
  // A set's first member can have the same name as a command.
  if (isLarge(value.items[1])) return undefined;
  const words = value.items.filter(isWord).map(({ bytes }) => bytes);
  return /^hello$/i.test(words[0]!) && !/^[23]$/.test(words[1] ?? '') ? undefined : words;
}
