import { isEnvFile, listAssignments, type ProgramFile } from '#engine/runtime/index.ts';
import { ChosenPasswords } from './secrets/chosen-passwords.ts';
import { cleanCode, scanCode } from './secrets/code.ts';
import { parseCode } from './secrets/parse.ts';
import { findPasswordNames } from './secrets/password-names.ts';
import { Placeholders, type Choices, type Cleaned } from './secrets/placeholders.ts';
import { cleanSettings, findUsedSettings } from './secrets/settings.ts';
import { prefixOf } from './secrets/shapes.ts';
import { TextScanner } from './secrets/text.ts';

/** A value that is replaced unless the sender keeps it. */
export interface SuspectValue {
  readonly value: string;
  /** Its first few characters, and any that tell it from the other values on its line. */
  readonly start: string;
  /** The file and line, counted from 1, where it is first replaced. */
  readonly file: string;
  readonly line: number;
}

/** What is dropped from a file without a choice, because the run doesn't depend on it. */
export interface Omission {
  readonly file: string;
  /** Completes “The link leaves out …”. Names are between backticks. */
  readonly what: string;
}

export interface Findings {
  /** The first values, in order, whether or not they were kept. */
  readonly suspects: readonly SuspectValue[];
  /** How many more there are. */
  readonly unlisted: number;
  readonly omissions: readonly Omission[];
}

export interface PreparedFiles extends Findings {
  readonly files: readonly ProgramFile[];
}

const MAX_LISTED = 50;
const SHOWN_CHARACTERS = 6;

/**
 * Returns copies of a program's files without the secrets that can be recognised. See docs/using/links.md.
 * @param kept the values of the suspects that the sender chose to keep
 */
export function prepareFiles(originals: readonly ProgramFile[], kept: ReadonlySet<string> = new Set()): PreparedFiles {
  const parsed = originals.map((file) => (isEnvFile(file) ? file.source : parseCode(file)));
  const code = parsed.filter((file) => typeof file !== 'string');
  const program = originals.map(({ source }) => source).join('\n');
  const uncommented = code.map((file) => file.code).join('\n');
  const isUsed = findUsedSettings(uncommented);
  const settings = parsed.flatMap((file) => (typeof file === 'string' ? listAssignments(file) : []));
  // Only the code and the settings that it mentions can affect a run.
  const activeText = [uncommented, ...settings.flatMap(({ name, text }) => (isUsed(name) ? text : []))].join('\n');
  const scanner = new TextScanner(findPasswordNames(code), new ChosenPasswords(activeText, code));
  const scanned = parsed.map((file) => (typeof file === 'string' ? file : scanCode(file, scanner)));

  function clean(choices: Choices = new Map()): [Cleaned[], Placeholders] {
    const placeholders = new Placeholders(scanner, program, choices);
    const cleaned = scanned.map((file, index) => {
      const write = placeholders.writerFor(originals[index]!.name);
      return typeof file === 'string' ? cleanSettings(file, isUsed, scanner, write) : cleanCode(file, scanner, write);
    });
    return [cleaned, placeholders];
  }

  const known = scanner.markers.size;
  const first = clean();
  // Cleaning finds more secrets, and the text before them may have had copies.
  const [withoutAny, { places }] = scanner.markers.size > known ? clean() : first;
  const choices = new Map([...places.keys()].map((value, index) => [value, index < MAX_LISTED && kept.has(value)]));
  const [cleaned] = kept.size > 0 ? clean(choices) : [withoutAny];
  const listed = [...places]
    .slice(0, MAX_LISTED)
    .map(([value, { file, findLine }]) => ({ value, file, line: findLine() }));
  return {
    files: originals.map((file, index) => ({ ...file, source: cleaned[index]!.source })),
    suspects: listed.map((suspect) => {
      const others = listed.filter(
        ({ value, file, line }) => value !== suspect.value && file === suspect.file && line === suspect.line,
      );
      return {
        ...suspect,
        start: startOf(
          suspect.value,
          others.map(({ value }) => value),
        ),
      };
    }),
    unlisted: Math.max(0, places.size - MAX_LISTED),
    omissions: cleaned.flatMap(({ dropped }, index) =>
      dropped.length > 0 ? { file: originals[index]!.name, what: dropped.join(', and ') } : [],
    ),
  };
}

const charactersOf = (value: string): string[] => Array.from(value.replace(/^(?:\s|\\[nr])+(?=\S)/, ''));

function startOf(value: string, others: readonly string[]): string {
  const characters = charactersOf(value);
  const length = prefixOf(value).length + SHOWN_CHARACTERS;
  const differences = others
    .map(charactersOf)
    .map((other) => [...characters, ''].findIndex((character, at) => character !== other[at]));
  const end = Math.max(length, ...differences.map((at) => at + 1));
  const shown = characters.slice(0, end);
  if (end > length + 2 * SHOWN_CHARACTERS) shown.splice(length, end - length - SHOWN_CHARACTERS, '…');
  return shown.join('') + (characters.length > end ? '…' : '');
}
