import { globSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ErrorReply, Redis } from '#engine/redis/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { GLOSSARY, termsIn } from '../reference/glossary.ts';
import { redisBlocks } from '../testing/mdx.ts';
import { QUESTIONS } from '../questions/index.ts';
import { REASONING } from '../questions/reasoning/index.ts';
import { expectSameReplies } from '../testing/same-replies.ts';
import { runTyped, typedLines } from '../commands/typed.ts';

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

/** The commands of a block; a line whose quotes do not match fails the test. */
function commandsOf(code: string): (readonly string[])[] {
  return typedLines(code).flatMap(({ command, words }) => {
    if (!words) throw new Error(`quotes that do not match: ${command}`);
    return words.length > 0 ? [words] : [];
  });
}

describe.each(globSync('content/**/*.mdx'))('%s', (file) => {
  const mdx = readFileSync(file, 'utf8');

  test('every block of commands gets the same replies from the real server, and here at any time', async () => {
    for (const { code, before } of redisBlocks(mdx)) {
      expect(runTyped(code, { before, now: Date.now })).toEqual(runTyped(code, { before }));
      const prepared = commandsOf(before);
      const commands = commandsOf(code);
      expect(commands).not.toEqual([]);
      const redis = new Redis();
      for (const command of prepared) expect(redis.call(...command)).not.toBeInstanceOf(ErrorReply);
      await expectSameReplies(real, [...prepared, ...commands]);
    }
  });

  test('every question is there to be asked', () => {
    for (const [, name = ''] of mdx.matchAll(/<Predict\s+question="([^"]+)"/g)) {
      expect(
        Object.keys(QUESTIONS),
        `${file} asks “${name}”: write src/course/lesson/questions/${name}.ts, and add it to QUESTIONS in index.ts there.`,
      ).toContain(name);
    }
  });

  if (/^code: /m.test(mdx)) {
    test('asks one question about a cause or a fix, outside “Going deeper”', () => {
      const mainLine = mdx.replaceAll(/<Deeper\b.*?<\/Deeper>/gs, '');
      expect(Object.keys(REASONING).filter((name) => mainLine.includes(`question="${name}"`))).toHaveLength(1);
    });
  }

  test('every term is in the glossary and is defined once', () => {
    const terms = termsIn(mdx);
    expect(Object.keys(GLOSSARY)).toEqual(expect.arrayContaining(terms));
    expect(new Set(terms).size).toBe(terms.length);
    expect(mdx.match(/<Term\b/g) ?? []).toHaveLength(terms.length);
  });
});

test('every question is asked in exactly one lesson', () => {
  const asked = globSync('content/**/*.mdx').flatMap((file) =>
    Array.from(readFileSync(file, 'utf8').matchAll(/<Predict\s+question="([^"]+)"/g), ([, name]) => name),
  );
  expect(asked.toSorted()).toEqual(Object.keys(QUESTIONS).toSorted());
});

test('every term of the glossary is used on some page', () => {
  const used = new Set(globSync('content/**/*.mdx').flatMap((file) => termsIn(readFileSync(file, 'utf8'))));
  expect(Object.keys(GLOSSARY).filter((id) => !used.has(id))).toEqual([]);
});

describe('blocks are found', () => {
  test('with everything that a template literal may hold', () => {
    const mdx = [
      '<Redis code={`PING`} />',
      '<Redis before={`SET a "\\\\xff"`} code={String.raw`',
      '  GET "\\xff{}<*>"',
      '',
      '  PING',
      '`} />',
    ].join('\n');
    expect(redisBlocks(mdx)).toEqual([
      { code: 'PING', before: '' },
      { code: '\n  GET "\\xff{}<*>"\n\n  PING\n', before: 'SET a "\\xff"' },
    ]);
  });

  test.each(['<Redis code="PING" />', '<Redis code={PING} />', '<Redis code={`PING`}></Redis>'])(
    'or refused: %s',
    (mdx) => {
      expect(() => redisBlocks(mdx)).toThrow('Write a block as');
    },
  );
});
