import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fromFragment, toFragment } from '#engine/diagnosis/share/link.ts';
import { decodeSession } from '#workbench/prompt/link.ts';
import { commandAction, decodeLog, encodeLog, encodeSession, oneOf, type AnyScenario } from '#engine/replay/index.ts';
import { isLinkText } from '#lib/link-envelope.ts';

const RUNS = { numRuns: 40 };
const CUT_SHORT = { problem: expect.stringContaining('cut short') };
const SUFFIXES = ['', '.', '...', ').', '!', '?', ';', '”,', '>', '?utm_source=x', '&fbclid=a._end', '#top'];
const AMBIGUOUS_SUFFIXES = [',', ':', '**', '-', '_'];

const encodePunctuation = (text: string): string =>
  encodeURIComponent(text).replaceAll('.', '%2E').replaceAll('_', '%5f');
const ENCODINGS = [String, encodeURIComponent, encodePunctuation, (text: string) => encodeURI(encodePunctuation(text))];
const variants = (link: string, suffixes: string[]): string[] =>
  suffixes.flatMap((suffix) => ENCODINGS.map((encode) => encode(link + suffix)));

const wordLists = fc.array(fc.oneof(fc.string(), fc.constantFrom('', '_end', '._end', 'a,', '%41')), {
  minLength: 1,
  maxLength: 3,
});

function figure(words: string[]) {
  const scenario = { actions: { say: { params: [oneOf(words)] } } } as unknown as AnyScenario;
  const log = words.map((word) => ({ name: 'say', args: [word] }));
  return { link: encodeLog(log), decode: (text: string) => decodeLog(scenario, text), contents: { log } };
}

function playground(words: string[]) {
  const log = [commandAction(words), commandAction(['ECHO', ...words, 'a'])];
  return { link: encodeSession(log), decode: decodeSession, contents: { log } };
}

async function inspector(words: string[]) {
  const text = words.join(' ');
  return { link: (await toFragment(text, 5))!, decode: fromFragment, contents: { text, at: 5 } };
}

describe.each([
  { kind: 'figure', create: figure, previous: '1', refusal: CUT_SHORT },
  { kind: 'playground', create: playground, previous: '1', refusal: CUT_SHORT },
  { kind: 'inspector', create: inspector, previous: '2', refusal: undefined },
])('$kind links', ({ create, previous, refusal }) => {
  test('survive punctuation, encoding and tracking in the current and previous versions', async () => {
    await fc.assert(
      fc.property(wordLists, async (words) => {
        const { link, decode, contents } = await create(words);
        const legacy = previous + link.slice(1, -'._end'.length);
        for (const text of [...variants(link, [...SUFFIXES, ...AMBIGUOUS_SUFFIXES]), ...variants(legacy, SUFFIXES)])
          expect(await decode(text)).toEqual(contents);
      }),
      { ...RUNS, numRuns: 10 },
    );
  });

  test('are refused when cut at any point, whatever is appended', async () => {
    await fc.assert(
      fc.property(wordLists, fc.constantFrom(...SUFFIXES, ...AMBIGUOUS_SUFFIXES), async (words, suffix) => {
        const { link, decode } = await create(words);
        for (let length = 1; length < link.length; length++) {
          const cut = link.slice(0, length);
          expect(isLinkText(cut)).toBe(true);
          for (const text of variants(cut, [suffix])) expect(await decode(text)).toEqual(refusal);
        }
      }),
      RUNS,
    );
  });
});

describe('punctuation at the end of a playground link', () => {
  test.each(['*', 'q:', '-', ''])('keeps the argument "%s"', (word) => {
    const log = [commandAction(['KEYS', word])];
    expect(decodeSession(`1.KEYS+${word}).`)).toEqual({ log });
    expect(decodeSession(`${encodeSession(log)},`)).toEqual({ log });
  });

  test('keeps a comma in version 1 and points it out', () => {
    expect(decodeSession('1.SET+a+beta,').log).toEqual([
      commandAction(['SET', 'a', 'beta,']),
      { name: 'note', args: [expect.stringContaining('ends with a comma')] },
    ]);
  });

  test('ignores a comma after a time', () => {
    expect(decodeSession('1.@5,')).toEqual({ log: [{ name: 'at', args: [5] }] });
  });
});
