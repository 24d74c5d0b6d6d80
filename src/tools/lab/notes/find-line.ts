import type { ProgramFile } from '#engine/runtime/index.ts';
import type { Place } from './note.ts';

/** The lines that pass a test, apart from those that are only a comment. */
export function findLines(files: readonly ProgramFile[], isMatch: (text: string) => boolean): Place[] {
  return files.flatMap(({ name, source }) =>
    source
      .split('\n')
      .flatMap((text, index) =>
        isMatch(text) && !/^\s*(\/\/|\/?\*)/.test(text) ? { process: name, line: index + 1 } : [],
      ),
  );
}

/** The record has no line numbers, so a note points to a line only if no other could be meant. */
export function findOnlyLine(files: readonly ProgramFile[], isMatch: (text: string) => boolean): Place | undefined {
  const places = findLines(files, isMatch);
  return places.length === 1 ? places[0] : undefined;
}
