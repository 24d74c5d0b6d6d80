import { toBytes, toText } from '#redis/index.ts';

/**
 * Formats a redis-cli call for a POSIX shell. Non-text bytes use `$'…'` quoting, which needs bash or zsh.
 * @param command byte strings
 * @param connection redis-cli options, as text
 */
export function shellLine(command: readonly string[], connection: readonly string[] = []): string {
  return ['redis-cli', ...connection.map(toBytes), ...command].map(shellWord).join(' ');
}

function shellWord(bytes: string): string {
  if (/^[\w@%+=:,./-]+$/.test(bytes)) return bytes;
  const text = toText(bytes);
  if (!/[\p{C}\uFFFD]/u.test(text)) return `'${text.replaceAll("'", String.raw`'\''`)}'`;
  const escaped = bytes.replace(
    /[^ -~]|['\\]/g,
    (byte) => String.raw`\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return `$'${escaped}'`;
}
