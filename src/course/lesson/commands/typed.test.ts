import { describe, expect, test } from 'vitest';
import { DATA_LINES, SHELL_LINES } from '#engine/replay/testing/shell-lines.ts';
import { runTyped, sessionOf, typedLines } from './typed.ts';

describe('the lines of a block', () => {
  test('are words in redis-cli’s quoting, text as UTF-8', () => {
    expect(typedLines('\n  SET k "a\\xff b"\n\n  SET é ü  ')).toEqual([
      { command: 'SET k "a\\xff b"', comment: '', words: ['SET', 'k', 'a\xff b'] },
      { command: 'SET é ü', comment: '', words: ['SET', '\xc3\xa9', '\xc3\xbc'] },
    ]);
  });

  test.each([
    ['# a "comment', '', '# a "comment'],
    ['#comment', '', '#comment'],
    ['#', '', '#'],
    ['SET k v  # a "comment', 'SET k v  ', '# a "comment'],
    ['SET k v #', 'SET k v ', '#'],
    ['SET k #1', 'SET k #1', ''],
    ['SET k v# c', 'SET k v# c', ''],
    ['SET k "a # b" # c', 'SET k "a # b" ', '# c'],
    [String.raw`SET k 'it\'s # b' # it's`, String.raw`SET k 'it\'s # b' `, "# it's"],
    ['SET k "a # b', 'SET k "a # b', ''],
  ])('may have a comment: %s', (line, command, comment) => {
    expect(typedLines(line)).toMatchObject([{ command, comment }]);
  });

  test('may have quotes that do not match', () => {
    expect(typedLines('SET k "a\nSET k "a"b').map(({ words }) => words)).toEqual([undefined, undefined]);
  });

  test('are read in no time, whatever they are', () => {
    for (const part of ["'\\", '"\\"', "' ", '# ', "\\'"]) expect(typedLines(part.repeat(10_000))).toHaveLength(1);
  });
});

function countAfter(before: string): string | undefined {
  return runTyped('INCR n', { before })[0]?.reply;
}

describe('a run', () => {
  test('answers each command as redis-cli prints it, errors too', () => {
    expect(runTyped('# count\nINCR n # one\nLPUSH n a\nGET n "').map(({ reply }) => reply)).toEqual([
      undefined,
      '(integer) 1',
      '(error) WRONGTYPE Operation against a key holding the wrong kind of value',
      expect.stringMatching(/^Invalid argument\(s\)/),
    ]);
  });

  test('starts from nothing but what ran before', () => {
    expect(countAfter('')).toBe('(integer) 1');
    expect(countAfter('# so far\nSET n 41')).toBe('(integer) 42');
  });

  test('stops when the replies grow endless', () => {
    const answered = runTyped('PING\n'.repeat(2000));
    expect(answered).toHaveLength(1002);
    expect(answered.at(-1)).toMatchObject({ command: '', comment: expect.stringContaining('longer than 1000 lines') });
  });

  test('stops at what would keep the page from answering', () => {
    const answered = runTyped('SET k 1\nSETRANGE k 500000000 x\nGET k');
    expect(answered.map(({ command, comment }) => command || comment)).toEqual([
      'SET k 1',
      '# Stopped here: the next command would exceed this block’s computation limit.',
    ]);
  });

  test('prints of a long reply its beginning', () => {
    const [, reply] = runTyped(`RPUSH l ${'a '.repeat(5000)}\nLRANGE l 0 -1`).map((line) => line.reply);
    expect(reply?.split('\n').at(-1)).toBe('… 4,800 more');
  });
});

describe('a link to the playground', () => {
  const tooLong = 'GET a\n'.repeat(1_500);

  test.each(SHELL_LINES)('leaves out %s, which writes nothing', (line) => {
    expect(runTyped(`SET a 1\n${line}\nKEYS *`).at(-1)?.reply).toBe('1) "a"');
    expect(sessionOf(line)).not.toContain('hunter2');
    expect(sessionOf(`SET a 1\n${line}\n${tooLong}`)).toBe('3.SET+a+1._end');
  });

  test.each(DATA_LINES)('holds %s, which runs', (line) => {
    expect(runTyped(line)[0]?.reply).not.toMatch(/Not run|error/);
    expect(sessionOf(line)).not.toContain('left');
  });
});
