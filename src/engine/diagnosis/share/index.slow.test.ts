import { createSatteriMarkdownProcessor } from '@astrojs/markdown-satteri';
import { describe, expect, test } from 'vitest';
import type { PackedSet } from '#engine/queue/score-meaning.ts';
import { MAX_LINK } from '#lib/link-envelope.ts';
import { openLink } from '#tests/released/open-link.ts';
import { diagnoseInput, type Findings } from '../pipeline.ts';
import { parseInput } from '../parse/input.ts';
import { diagnoseText, exchange, NOW } from '../testing/diagnose-text.ts';
import { SAMPLES, shareText, SNAPSHOT_TEXT } from '../testing/share-text.ts';
import { exportInput } from './index.ts';
import { fromFragment } from './link.ts';

async function reopen(text: string, isRedacted: boolean, readAs?: PackedSet): Promise<Findings> {
  const link = await exportInput(parseInput(text), { what: 'link', isRedacted, site: '' }, NOW, readAs);
  const linked = (await fromFragment(link!.split('#')[1]!))!;
  return diagnoseInput(parseInput(linked.text), linked.at!);
}

/** The title of a failed command loses whatever the error echoed. */
const diagnosesOf = ({ subjects }: Findings): unknown[] =>
  subjects.flatMap(({ diagnoses }) => diagnoses.map((found) => (found.id === 'command-failed' ? found.id : found)));

/** Redaction drops small numbers that were pasted on their own. */
const outline = ({ now, hasClock, subjects, numbers }: Findings, omitted?: string): unknown[] => [
  now,
  hasClock,
  numbers.filter((number) => number > 1e9),
  subjects.flatMap(({ system, diagnoses, notRuledOut }) =>
    [...diagnoses, ...notRuledOut].filter(({ id }) => id !== 'number' && id !== omitted).map(({ id }) => [system, id]),
  ),
];

describe('links', () => {
  const wait = exchange('LRANGE bull:sms:wait 0 -1', ['3', '2']);
  const variations = Object.entries({
    'a snapshot, a message and a paste': `${SNAPSHOT_TEXT}\nError: Missing lock for job 5. moveToFinished\n\n${wait}`,
    'a clock': `Tue Jan 30 21:01:00 UTC 2024\n${wait}`,
    'an ellipsis': `${wait}...`,
    ...Object.fromEntries(
      ['head', 'tail', 'grep 1'].map((pipe) => [pipe, `$ redis-cli LRANGE bull:a:wait 0 -1 | ${pipe}\n12\n11`]),
    ),
    'a Sidekiq retry': exchange('ZRANGE shop:retry 0 -1 WITHSCORES', ['{"class":"Mail","jid":"a1"}', '1706648460.25']),
    'a prefix mismatch': exchange('KEYS *', ['bull:q-4711:wait', 'shop:q-4711:stalled-check']),
  }).map(([name, text]) => ({ name, text }));

  test.each([...SAMPLES, ...variations])('reopen with the same diagnosis: $name', async ({ text }) => {
    const original = diagnoseText(text);
    expect(diagnosesOf(await reopen(text, false))).toEqual(diagnosesOf(original));
    expect(outline(await reopen(text, false))).toEqual(outline(original));
    // Redaction also drops the last digits of a long score, which may be an id.
    expect(outline(await reopen(text, true))).toEqual(outline(original, 'rounded-score'));
  });

  test.each([
    ['delayed', '1) "a"\n2) "1706648460000"\n3) "b"\n4) "1706648470000"'],
    ['prioritized', '1) "a"\n2) "6990432092160003"\n3) "b"\n4) "6990432092160001"'],
  ] as const)('remember that scores are read as %s', async (readAs, text) => {
    const chosen = diagnoseInput(parseInput(text), NOW, readAs);
    expect(chosen.subjects).not.toEqual(diagnoseText(text).subjects);
    expect((await reopen(text, false, readAs)).subjects).toEqual(chosen.subjects);
    expect(outline(await reopen(text, true, readAs))).toEqual(outline(chosen));
  });

  test('keep every field of a snapshot', async () => {
    expect((await reopen(SNAPSHOT_TEXT, false)).subjects[0]!.snapshot).toEqual(parseInput(SNAPSHOT_TEXT).snapshots[0]);
  });
});

describe('playground sessions', () => {
  test.each(['', 'maxmemory_policy:allkeys-lru', exchange('LLEN bull:mail:wait', 3)])(
    'are empty without keys: %j',
    async (text) => {
      expect(await shareText(text, 'session', false)).toBe('');
    },
  );

  test('recreate a snapshot’s keys', async () => {
    const { problem, keys } = await openLink(`/playground/#${await shareText(SNAPSHOT_TEXT, 'session', false)}`);
    expect(problem).toBe('');
    expect(keys.get('emq:mail:wait')).toEqual({ type: 'list', elements: ['4'] });
    expect(keys.get('emq:mail:failed')).toEqual({ type: 'zset', members: [{ member: '2', score: 1_798_178_858_100 }] });
  });

  test('keep the next job when they shorten a list', async () => {
    const ids = Array.from({ length: 300 }, (_, at) => `${'x'.repeat(200)}-${at}`);
    const session = await shareText(exchange('LRANGE bull:mail:wait 0 -1', [...ids, 'oldest']), 'session', false);
    expect(session).toContain('-299+oldest');
  });

  test('don’t turn a sorted set into a list', async () => {
    expect(await shareText(exchange('ZRANGE bull:mail:waiting-children 0 -1', ['7']), 'session', false)).toBe('');
  });

  test('don’t turn the event stream into a string', async () => {
    const text = exchange('XREVRANGE bull:mail:events + - COUNT 1', [['1798160069389-0', ['event', 'paused']]]);
    expect(await shareText(text, 'session', false)).toBe('');
  });

  test('leave out keys that don’t fit, and say so', async () => {
    const text = Array.from({ length: 30 }, (_, at) => exchange(`GET k${at}`, 'x'.repeat(900))).join('');
    const session = await shareText(text, 'session', false);
    expect(session.length).toBeLessThanOrEqual(MAX_LINK);
    expect(session).toMatch(/SET\+k0.*!Some/);
  });
});

describe('reports', () => {
  test('include the diagnosis, the lesson and the input', async () => {
    expect(await shareText(SNAPSHOT_TEXT, 'report', false)).toMatch(
      /\*\*The queue is paused.*\]\(\/field-notes\/queue-is-paused\/.*queueSnapshot/s,
    );
  });

  test.each(['<img src=x>', 'a*b*', '`<img src=x>`', '\n```\n# a\n<img src=x>', 'a|b\n-|-', '[a](b)\\'])(
    'render the name %j as text',
    async (name) => {
      const markdown = await createSatteriMarkdownProcessor({ syntaxHighlight: false });
      const renderTags = async (used: string): Promise<unknown> => {
        const text =
          SNAPSHOT_TEXT.replace('"emq:mail"', JSON.stringify(`emq:${used}`)) +
          exchange('LRANGE bull:sms:wait 0 -1', [used]);
        return (await markdown.render(await shareText(text, 'report', false))).code.match(/<\/?\w+/g);
      };
      expect(await renderTags(name)).toEqual(await renderTags('mail'));
    },
  );
});
