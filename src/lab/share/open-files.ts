import { LIMITS } from '../runtime/limits.ts';
import type { ProgramFile } from '../runtime/run-spec.ts';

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
  const source = decode(bytes)?.replaceAll(/\r\n?/g, '\n') ?? refuse('it is not UTF-8 or UTF-16 text');
  if (source.length > LIMITS.sourceLength) refuse(tooLong);
  if (source.trim() === '') refuse('it is empty');
  return { name: file.name.slice(-LIMITS.nameLength), source };
}

function decode(bytes: Uint8Array): string | undefined {
  // Without a byte order mark, the zero half of the first character gives UTF-16 away.
  let encoding = 'utf-8';
  if ((bytes[0] === 0xff && bytes[1] === 0xfe) || bytes[1] === 0) encoding = 'utf-16le';
  if ((bytes[0] === 0xfe && bytes[1] === 0xff) || bytes[0] === 0) encoding = 'utf-16be';
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // oxlint-disable-next-line no-control-regex -- these mark binary data
    return /[\x00-\x06]/.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}
