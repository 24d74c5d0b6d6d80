import { expect, test } from 'vitest';
import { deflateText } from '#lib/deflate-text.ts';
import { wrapLink } from '#lib/link-envelope.ts';
import { diagnoseInput } from '../pipeline.ts';
import { parseInput } from '../parse/input.ts';
import { LIMITS } from '../parse/limits.ts';
import links from './fixtures/links.json' with { type: 'json' };
import { fromFragment, toFragment } from './link.ts';

test('preserves any text and rejects damaged links', async () => {
  const text = 'ZCARD é 😀\n'.repeat(10_000);
  const fragment = (await toFragment(text, 5))!;
  expect(await fromFragment(fragment)).toEqual({ text, at: 5 });
  expect(await fromFragment(`1.${fragment.split('.')[2]}`)).toEqual({ text, at: undefined });
  for (const damaged of ['', 'trouble', fragment.slice(0, -9), `${fragment.slice(0, 20)}._end`])
    expect(await fromFragment(damaged)).toBeUndefined();
});

test('offers no link that is too long', async () => {
  const text = Array.from({ length: 20_000 }, (_, at) => Math.imul(at, 2_654_435_761).toString(36)).join(' ');
  expect(await toFragment(text, 0)).toBeUndefined();
});

test.each([
  [LIMITS.characters, LIMITS.characters],
  [LIMITS.characters + 1, undefined],
])('inflates no more than the input limit (%i characters)', async (length, expected) => {
  const linked = await fromFragment(wrapLink(['0', await deflateText('a'.repeat(length))]));
  expect(linked?.text.length).toBe(expected);
});

test.each([
  ['df4b463', 1_706_648_400_000, ['caf\xc3\xa9-7'], undefined],
  ['snapshot', 1_798_178_858_143, [], 'daily digest'],
] as const)('opens the stored %s link', async (name, time, members, scheduler) => {
  const { text, at } = (await fromFragment(links[name].split('#')[1]!))!;
  const { now, subjects, keys } = diagnoseInput(parseInput(text), at!);
  expect(now).toBe(time);
  expect(subjects[0]!.diagnoses[0]!.id).toBe('paused');
  expect(keys.flatMap(({ key }) => key.elements.map(({ member }) => member))).toEqual(members);
  expect(subjects[0]!.snapshot?.schedulers[0]!.id).toBe(scheduler);
});
