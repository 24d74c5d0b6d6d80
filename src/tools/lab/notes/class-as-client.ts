import { code } from '#lib/words.ts';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { findLines } from './find-line.ts';
import type { Note } from './note.ts';

const IOREDIS_IMPORT = /\b(?:import|const|let|var)[\s{]+(\w+)[^\n;]*['"]ioredis['"]/;

/** Explains an error that came from calling a command on the ioredis class, as in `Redis.get(key)`. */
export function explainClassAsClient(
  message: string,
  files: readonly ProgramFile[],
): Pick<Note, 'text' | 'place'> | undefined {
  const method = /\.(\w+) is not a function/.exec(message)?.[1];
  for (const file of method ? files : []) {
    const name = IOREDIS_IMPORT.exec(file.source)?.[1];
    const call = new RegExp(`(?<![\\w.])${name}(?:\\.default)?\\.${method}\\(`);
    const [place] = name ? findLines([file], (text) => call.test(text)) : [];
    if (!place) continue;
    const text = `The code calls ${code(method!)} on the class that it imports from ioredis, but only a client has commands. Create a client with \`new\` and call ${code(method!)} on that.`;
    return { text, place };
  }
  return undefined;
}
