import { parseLongDouble, toNumber } from '../numbers/long-double.ts';
import { ErrorReply } from '../protocol/reply.ts';

const TIMEOUT_NOT_A_FLOAT = new ErrorReply('ERR timeout is not a float or out of range');
const TIMEOUT_NEGATIVE = new ErrorReply('ERR timeout is negative');
const TIMEOUT_OUT_OF_RANGE = new ErrorReply('ERR timeout is out of range');

/**
 * Parses a timeout in seconds and returns whole milliseconds, rounded up.
 * @throws {ErrorReply} if it is not a number, is negative or overflows 64 bits
 */
export function parseTimeout(word: string): number {
  const ms = Math.ceil(toNumber(parseLongDouble(word, TIMEOUT_NOT_A_FLOAT)) * 1000);
  // A parsed infinity has no sign, so take the sign from the text.
  if (ms >= 2 ** 63) throw word.startsWith('-') ? TIMEOUT_NEGATIVE : TIMEOUT_OUT_OF_RANGE;
  if (ms < 0) throw TIMEOUT_NEGATIVE;
  return ms;
}
