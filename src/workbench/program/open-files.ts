import { decodeText } from '#lib/decode-text.ts';
import { LIMITS, type ProgramFile } from '#engine/runtime/index.ts';

/** Reads UTF-8 or UTF-16 files, one per process. If any is refused, rejects with a message for the reader. */
export async function readFiles(files: readonly File[]): Promise<ProgramFile[]> {
  if (files.length > LIMITS.files) throw new Error(`You can open up to ${LIMITS.files} files at once.`);
  return Promise.all(files.map(readFile));
}

async function readFile(file: File): Promise<ProgramFile> {
  const refuse = (reason: string): never => {
    throw new Error(`${file.name} was not opened because ${reason}.`);
  };
  const tooLong = `it is over the limit of ${LIMITS.sourceLength.toLocaleString('en')} characters`;
  // No character takes more than four bytes, so there is no need to read a larger file.
  if (file.size > 4 * LIMITS.sourceLength) refuse(tooLong);
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => refuse('it could not be read')));
  const source = decodeText(bytes)?.replaceAll(/\r\n?/g, '\n') ?? refuse('it is not UTF-8 or UTF-16 text');
  if (source.length > LIMITS.sourceLength) refuse(tooLong);
  if (source.trim() === '') refuse('it is empty');
  return { name: file.name.slice(-LIMITS.nameLength), source };
}
