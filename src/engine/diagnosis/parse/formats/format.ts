import type { Command } from '../commands/command.ts';
import type { Reading } from '../value.ts';

/**
 * Parses the reply that starts at `lines[at]`, consuming at least one line and stopping before `end`.
 * @param command the command being answered, if it is known
 * @returns undefined if the text is not in this format
 */
export type FormatParser = (
  lines: readonly string[],
  at: number,
  end: number,
  command?: Command,
) => Reading | undefined;
