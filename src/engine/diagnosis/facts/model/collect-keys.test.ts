import { expect, test } from 'vitest';
import { diagnoseText, exchange } from '../../testing/diagnose-text.ts';

const gapsAfter = (command: string, keys: string[]): string[] =>
  diagnoseText(exchange(command, keys)).subjects[0]!.notRuledOut.map(({ id }) => id);

test.each([
  ['bull:billing:id', 'bull:billing:delayed'],
  ['app:billing:stalled-check', 'app:billing:delayed'],
])('rules out the keys that KEYS would have listed beside %s', (...keys) => {
  for (const part of ['wait', 'prioritized']) {
    expect(gapsAfter('KEYS *', keys)).not.toContain(part);
    expect(gapsAfter('KEYS *:[ids]*', keys)).toContain(part);
  }
});
