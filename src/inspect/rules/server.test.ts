import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseSnapshot } from '../testing/take-snapshot.ts';
import { deriveFacts } from './facts.ts';
import { memoryFull } from './server.ts';

const MB = 2 ** 20;
const SNAPSHOT = parseSnapshot(readFileSync('src/inspect/snapshot/fixtures/version-1.txt', 'utf8'));

// Redis doesn't count replica and AOF buffers towards maxmemory.
test.each([
  { used: 100, exempt: 0, severity: 'problem' },
  { used: 100, exempt: 5, severity: 'warning' },
  { used: 100, exempt: 20, severity: undefined },
  { used: 120, exempt: 20, severity: 'problem' },
])('$used MB used, with $exempt MB exempt from a 100 MB limit, gives $severity', ({ used, exempt, severity }) => {
  const server = { ...SNAPSHOT.server!, usedMemory: used * MB, exemptMemory: exempt * MB, maxMemory: 100 * MB };
  expect(memoryFull(deriveFacts({ ...SNAPSHOT, server }))?.severity).toBe(severity);
});
