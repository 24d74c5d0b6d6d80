import { expect, test } from 'vitest';
import { Inspection } from './inspection.ts';

const text =
  '$ kubectl exec private-pod -- redis-cli ZRANGE bull:mail:wait 0 -1\n(error) WRONGTYPE Operation against a key holding the wrong kind of value';
const inspect = (source: string): Inspection => new Inspection({ text, pastedAt: 0, source });

test('follow-up commands keep the reader’s container, but not one from a link', () => {
  expect(inspect('pasted').result().subjects[0]?.commands[0]?.line).toMatch(/^kubectl exec private-pod -- redis-cli /);
  expect(inspect('link').result().subjects[0]?.commands[0]?.line).toMatch(/^redis-cli /);
  expect(JSON.stringify(inspect('link').result())).not.toContain('private-pod');
});

test.each(['paste', 'report'] as const)('a shared %s leaves out the container', async (what) => {
  const shared = await inspect('pasted').export({ what, isRedacted: false, site: '' });
  expect(shared).toContain('bull:mail:wait');
  expect(shared).not.toMatch(/kubectl|private-pod/);
});
