// oxlint-disable-next-line no-control-regex -- these mark binary data
const BINARY = /[\x00-\x06]/;
const SAMPLE_BYTES = 1024;

/**
 * Decodes UTF-8 or UTF-16, with or without a byte order mark. Browsers disagree about UTF-16 in `File.text()`.
 * @param fallback the encoding to use for 8-bit text that is not valid UTF-8
 * @returns undefined if the bytes are not text
 */
export function decodeText(bytes: Uint8Array, fallback?: 'windows-1252'): string | undefined {
  const encoding = detectEncoding(bytes);
  const text = decode(bytes, encoding) ?? (fallback && encoding === 'utf-8' ? decode(bytes, fallback) : undefined);
  return text === undefined || BINARY.test(text) ? undefined : text;
}

function detectEncoding(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  // In UTF-16, the high byte of every ASCII character is zero.
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const even = sample.filter((byte, at) => byte === 0 && at % 2 === 0).length;
  const odd = sample.filter((byte, at) => byte === 0 && at % 2 === 1).length;
  if (Math.abs(odd - even) > sample.length / 16) return odd > even ? 'utf-16le' : 'utf-16be';
  // Mostly non-Latin text has few zeros, but source code still starts with an ASCII character.
  if (bytes[0] === 0) return 'utf-16be';
  return bytes[1] === 0 ? 'utf-16le' : 'utf-8';
}

function decode(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
