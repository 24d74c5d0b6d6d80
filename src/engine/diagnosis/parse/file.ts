import { decodeText } from '#lib/decode-text.ts';
import { checkSize, LIMITS } from './limits.ts';

/** Binary formats that people open by mistake, identified by their first bytes. */
const SIGNATURES: readonly (readonly [starts: readonly string[], reason: string])[] = [
  [['PK\x03\x04'], 'it is an Excel workbook or another ZIP archive. Save the sheet as CSV, or unpack the archive'],
  [['\xD0\xCF\x11\xE0'], 'it is an Excel or Word document. Save it as CSV or plain text'],
  [['REDIS00', 'VALKEY0'], 'it is an RDB dump. Load it into a Redis server and take a snapshot of the queue'],
  [['\x89PNG', '\xFF\xD8\xFF', 'GIF87a', 'GIF89a', 'II*\0', 'MM\0*'], 'it is an image. Paste the text instead'],
  [['RIFF', '\0\0\0\x18ftyp', '\0\0\0\x1Cftyp', '\0\0\0 ftyp'], 'it is an image or recording. Paste the text instead'],
  [['%PDF-'], 'it is a PDF. Paste the text instead'],
  [['{\\rtf'], 'it is rich text (RTF). Save it as plain text'],
  [['\x1F\x8B'], 'it is compressed with gzip. Unpack it first'],
];

/** Reads a UTF-8, UTF-16 or Windows-1252 file. Rejects with a message for the reader that names the cause. */
export async function readTextFile(file: File): Promise<string> {
  const refuse = (reason: string): never => {
    throw new Error(`${file.name} was not opened because ${reason}.`);
  };
  if (file.size > LIMITS.fileBytes) refuse(`it is over the limit of ${LIMITS.fileBytes / 1e6} MB`);
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => refuse('it could not be read')));
  const head = String.fromCharCode(...bytes.subarray(0, 8));
  for (const [starts, reason] of SIGNATURES) if (starts.some((start) => head.startsWith(start))) refuse(reason);
  const text = decodeText(bytes, 'windows-1252') ?? refuse('it is not UTF-8, UTF-16 or Windows-1252 text');
  if (text.trim() === '') refuse('it is empty');
  const tooLarge = checkSize(text);
  if (tooLarge) throw new Error(`${file.name} was not opened. ${tooLarge}`);
  return text;
}
