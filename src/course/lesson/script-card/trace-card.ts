/** Runs a card's script on the simulator, and fills in its lines and notes from the trace. */
import { locateLine, readLocal, type Anchor } from '#course/figures/script/anchors.ts';
import { runScript, type ScriptRun } from '#course/figures/script/run-script.ts';
import { loadLineRuns } from '#course/figures/script/script-files.ts';
import { sourceLines, type SourceLine } from '#course/figures/script/source-lines.ts';
import { snapshotsOf } from '#course/figures/script/tour/build-tour.ts';
import { statementAt, statementLines } from '#course/figures/script/tour/statement.ts';
import { functionsOf } from '#engine/lua/index.ts';
import { loadScripts, MAIL } from '#engine/queue/index.ts';
import type { CardDefinition, CardExcerpt, CardLine } from './definition.ts';
import { describeCall } from './describe-call.ts';

const WATCHED = [MAIL.delayed, MAIL.wait, MAIL.prioritized, MAIL.active, MAIL.marker, MAIL.repeat];

export interface TracedStatement {
  /** The number of its first line, in the file that BullMQ's authors wrote. */
  readonly number: number;
  /** Joined into one line, which the card wraps to fit. */
  readonly code: string;
  /** How deeply it is nested, compared with the excerpt's other statements. */
  readonly depth: number;
  /** Whether lines are left out just before it. */
  readonly followsGap: boolean;
  /** Whether the script took another branch. */
  readonly isSkipped: boolean;
  readonly note: string | undefined;
}

export interface TracedCard {
  readonly run: ScriptRun;
  /** The BullMQ call that leads to this run of the script. */
  readonly call: string;
  readonly excerpts: readonly { readonly function: string | undefined; readonly statements: TracedStatement[] }[];
}

const indentOf = ({ text }: SourceLine): number => text.search(/\S/);

/** @throws {Error} if a line is missing or ambiguous, or if its note never ran or reads an unknown variable */
export async function traceCard(card: CardDefinition): Promise<TracedCard> {
  const run = runScript(card, await loadScripts(...card.scripts), {});
  const { script, commands } = run.trace;
  const lines = sourceLines(script.text, await loadLineRuns(card.file));
  const functions = functionsOf(script.text);
  const snapshots = snapshotsOf(run, WATCHED);

  function findStatement({ function: name }: CardExcerpt, { at }: CardLine): readonly SourceLine[] {
    const found = lines.filter(
      ({ number, text }) =>
        text.includes(at) && functions.find(({ first, last }) => first <= number && number <= last)?.name === name,
    );
    if (found.length !== 1)
      throw new Error(
        `${name ?? card.file} has “${at}” on ${found.length} lines, but a script card needs exactly one.`,
      );
    return statementLines(lines, found[0]!.number);
  }

  function writeNote({ at, note }: CardLine, anchor: Anchor | undefined): string | undefined {
    if (!note) return undefined;
    if (!anchor) throw new Error(`A script card has a note on “${at}” in ${card.file}, but that line never ran.`);
    const { words = [], reply = null } = commands[anchor.command] ?? {};
    return note({
      key: words[1] ?? '',
      args: words.slice(2),
      reply,
      local: (name) => readLocal(run, anchor, name),
      keys: snapshots[anchor.command + 1]!,
      initial: snapshots[0]!,
      final: snapshots.at(-1)!,
    });
  }

  const excerpts = card.excerpts.map((excerpt) => {
    const found = excerpt.lines.map((line) => findStatement(excerpt, line));
    const indents = [...new Set(found.map(([first]) => indentOf(first!)))].toSorted((a, b) => a - b);
    const statements = found.map((statement, index) => {
      const [first, line] = [statement[0]!, excerpt.lines[index]!];
      const code = statementAt(lines, first.number);
      const anchor = locateLine(run, (ran) => statement.some(({ number }) => number === ran));
      const omitted = lines.slice(found[index - 1]?.at(-1)!.number ?? first.number, first.number - 1);
      return {
        number: first.place!.number,
        code: line.isAbridged ? code.replace(/\(.*\)/, '(…)') : code,
        depth: indents.indexOf(indentOf(first)),
        followsGap: omitted.some(({ text }) => !text.trimStart().startsWith('--')),
        // A trace has no step for a bare keyword.
        isSkipped: !anchor && !['else', 'end'].includes(code),
        note: writeNote(line, anchor),
      };
    });
    return { function: excerpt.function, statements };
  });
  return { run, call: describeCall(card), excerpts };
}
