import { expect, test } from 'vitest';
import { applyRules } from './apply.ts';

const MB = 2 ** 20;

// Redis doesn't count replica and AOF buffers towards maxmemory.
test.each([
  { used: 100, exempt: 0, severity: 'problem' },
  { used: 100, exempt: 5, severity: 'warning' },
  { used: 100, exempt: 20, severity: undefined },
  { used: 120, exempt: 20, severity: 'problem' },
])('$used MB used, with $exempt MB exempt from a 100 MB limit, gives $severity', ({ used, exempt, severity }) => {
  const server = { used_memory: used * MB, mem_not_counted_for_evict: exempt * MB, maxmemory: 100 * MB };
  expect(applyRules([{ server }])[0]?.severity).toBe(severity);
});
