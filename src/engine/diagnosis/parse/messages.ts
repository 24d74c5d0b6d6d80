import { hasQueueFields, PasteLines } from './messages/paste-lines.ts';
import { readEntry } from './messages/entries.ts';
import { blankCrashReport, extractErrors, type FoundMessage } from './messages/errors.ts';
import type { ServerFacts } from './messages/server-facts.ts';
import { blankSurroundingInfo, extractServerOutput } from './messages/server-output.ts';
import { MESSAGE_IDS, type MessageId } from '../messages/table.ts';

/** Matches a number unless it follows a host and a colon. A shared copy writes the host as `…`. */
const NUMBER_EXCEPT_PORT = /\d(?<!\d\d|[\w\]…]:\d)\d*/g;

/** What was recognised. It holds none of the reader's text, so it is safe to share. */
export interface FoundMessages {
  /** In table order. A repeated message has the wording of its first occurrence. */
  readonly messages: readonly FoundMessage[];
  /** Empty if the paste has no output of INFO, CONFIG GET or CLIENT LIST. */
  readonly server: Readonly<ServerFacts>;
}

/**
 * Finds known errors, warnings and server facts in a paste. In `rest`, their lines are blank and the others keep their
 * numbers. An error stays in `rest` if it is a command's reply or part of a job.
 */
export function extractMessages(text: string): FoundMessages & { readonly rest: string } {
  const paste = new PasteLines(text);
  const seen = { output: new Map<MessageId, FoundMessage>(), job: new Map<MessageId, FoundMessage>() };
  const server: ServerFacts = {};
  const blankedShapes = new Set<string>();
  const serverLines: number[] = [];
  for (let line = 0; line < paste.lines.length;) {
    const entry = readEntry(paste.lines, line);
    line = entry.end;
    if (entry.text === '') continue;
    // Logs repeat the same few errors with different ids and times, so each shape is only examined once.
    const isDetached = paste.line(entry.start - 1) === '' && !paste.commandAt(entry.start - 1);
    const shape = isDetached ? entry.text.replace(NUMBER_EXCEPT_PORT, '') : undefined;
    if (shape && blankedShapes.has(shape)) {
      paste.blank(entry.start, entry.end);
      continue;
    }
    if (!entry.hasStack) extractServerOutput(paste, entry, server);
    if (paste.line(entry.start) === '') {
      serverLines.push(entry.start);
      continue;
    }
    for (const found of extractErrors(paste, entry))
      if (!seen[found.source].has(found.id)) seen[found.source].set(found.id, found);
    if (shape && paste.line(entry.start) === '') blankedShapes.add(shape);
    // An unknown error keeps its first line, so that the next parser reports it as unrecognised.
    if (entry.hasStack && /^[^{"]*Error\b/.test(paste.line(entry.start)) && !hasQueueFields(entry.text))
      paste.blank(entry.start + 1, entry.end);
  }
  blankSurroundingInfo(paste, serverLines);
  if (seen.output.size > 0) blankCrashReport(paste);
  const messages = MESSAGE_IDS.flatMap((id) => [seen.output, seen.job].flatMap((found) => found.get(id) ?? []));
  return { messages, server, rest: paste.rest };
}
