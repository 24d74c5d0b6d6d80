/** Round-trips generated sets through every output format and wrapper. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { quote, toBytes, type ScoredMember } from '#engine/redis/index.ts';
import { formatScore } from '#engine/redis/numbers/score.ts';
import { readPaste } from './index.ts';

/** The member is text, not bytes. */
type Entry = readonly [member: string, score: number];
type Print = (entries: readonly Entry[]) => string;

const COMMAND = 'ZRANGE emq:mail:delayed 0 -1 WITHSCORES';

const numbered = (words: readonly string[]): string =>
  words.map((word, at) => `${String(at + 1).padStart(String(words.length).length)}) ${word}`).join('\n');
const flat = (entries: readonly Entry[]): string[] =>
  entries.flatMap(([member, score]) => [quote(toBytes(member)), `"${formatScore(score)}"`]);
const json = (entries: readonly Entry[]): string[] =>
  entries.map(([member, score]) => `[${JSON.stringify(member)}, ${formatScore(score)}]`);
const rows =
  (separator: string): Print =>
  (entries) =>
    entries.map(([member, score]) => `${member}${separator}${formatScore(score)}`).join('\n');

/** Formats that quote members, so any text is allowed. */
const QUOTED: Readonly<Record<string, Print>> = {
  numbered: (entries) => numbered(flat(entries)),
  nested: (entries) => {
    const width = String(entries.length).length;
    const lines = entries.map(([member, score], at) => {
      const second = `${' '.repeat(width + 2)}2) (double) ${formatScore(score)}`;
      return `${String(at + 1).padStart(width)}) 1) ${quote(toBytes(member))}\n${second}`;
    });
    return lines.join('\n');
  },
  '--csv': (entries) => flat(entries).join(','),
  JSON: (entries) => `[${json(entries).join(',')}]`,
  'JSON lines': (entries) => json(entries).join('\n'),
  'one object per line': (entries) =>
    entries.map(([value, score]) => `{"value":${JSON.stringify(value)},"score":${formatScore(score)}}`).join('\n'),
  objects: (entries) =>
    `[\n${entries.map(([value, score]) => `  { value: ${JSON.stringify(value)}, score: ${formatScore(score)} },\n`).join('')}]`,
};
/** Formats without quotes, where members must not contain separators. */
const PLAIN: Readonly<Record<string, Print>> = {
  '--raw': (entries) => entries.map(([member, score]) => `${member}\n${formatScore(score)}`).join('\n'),
  tabs: rows('\t'),
  commas: rows(','),
  semicolons: rows(';'),
  spaces: rows('   '),
  Go: (entries) => `[${entries.map(([member, score]) => `{${formatScore(score)} ${member}}`).join(' ')}]`,
};

const eachLine =
  (wrap: (line: string) => string) =>
  (text: string): string =>
    text.split('\n').map(wrap).join('\n');

const WRAPPINGS: Readonly<Record<string, (text: string) => string>> = {
  none: (text) => text,
  prompt: (text) => `127.0.0.1:6379[1]> ${COMMAND}\n${text}\n(0.52s)\n127.0.0.1:6379[1]> `,
  shell: (text) => `$ docker exec -it redis redis-cli ${COMMAND}\n${text}`,
  fence: (text) => `This is what I see:\n\n\`\`\`\n${text}\n\`\`\`\n\nAny idea what is wrong here?`,
  quote: eachLine((line) => `> ${line}`),
  container: eachLine((line) => `redis-1  | ${line}`),
  log: eachLine((line) => `2026-01-30T21:01:00.123Z ${line}`),
  indent: eachLine((line) => `    ${line}`),
  colour: eachLine((line) => `\u001B[32m${line}\u001B[39m`),
  Windows: (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n`,
};

const score = fc.oneof(fc.maxSafeNat(), fc.double({ noNaN: true, noDefaultInfinity: true }), fc.constant(2 ** 53 + 2));

function sets(member: fc.Arbitrary<string>): fc.Arbitrary<Entry[]> {
  return fc.uniqueArray(fc.tuple(member, score), { minLength: 2, maxLength: 12, selector: ([text]) => text });
}

function expectReadBack(print: Print, wrap: (text: string) => string, entries: readonly Entry[]): void {
  const paste = wrap(print(entries));
  const { replies, problems } = readPaste(paste);
  const expected = entries.map(([member, value]): ScoredMember => ({ member: toBytes(member), score: value }));
  expect(problems, paste).toEqual([]);
  expect(
    replies.map(({ content }) => content),
    paste,
  ).toEqual([{ kind: 'scored', entries: expected }]);
}

const anyOf = <T>(named: Readonly<Record<string, T>>): fc.Arbitrary<T> => fc.constantFrom(...Object.values(named));

test('reads back quoted members', async () => {
  // Start with a word, because an all-numeric set could be a list of ids.
  const member = fc.string({ unit: 'grapheme' }).map((text) => `job ${text}`.replaceAll(/[^\S ]|[\u200B\u2060]/g, ''));
  await fc.assert(fc.property(anyOf(QUOTED), anyOf(WRAPPINGS), sets(member), expectReadBack), { numRuns: 1000 });
});

test('reads back unquoted members', async () => {
  const member = fc.stringMatching(/^[a-z][a-z0-9:_.-]{0,20}[a-z0-9]$/);
  await fc.assert(fc.property(anyOf(PLAIN), anyOf(WRAPPINGS), sets(member), expectReadBack), { numRuns: 1000 });
});

test('never throws on random fragments', async () => {
  const piece = fc.oneof(
    fc.string(),
    fc.constantFrom(
      '\n',
      '1) ',
      '2) ',
      '"',
      "'",
      '[',
      '{',
      '(',
      ']',
      '}',
      ')',
      ',',
      ': ',
      ' => ',
      '> ',
      '| ',
      '\\',
      '...',
    ),
    fc.constantFrom(
      'ZRANGE a:b 0 -1',
      'redis-cli ',
      '127.0.0.1:6379> ',
      'EXEC',
      'HMGET a b',
      'ZMSCORE a b',
      '17',
      'Array',
    ),
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 40 }), (pieces) => void readPaste(pieces.join(''))),
    { numRuns: 3000 },
  );
});
