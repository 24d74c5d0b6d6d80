import type { Frame } from '#engine/replay/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { CAPACITY } from './model.ts';
import { BATCH, LOCK, type MemoryActions, type MemoryState } from './scenario.ts';

export function suggestStep({ state: { policy, stored, lost, fault } }: Frame<MemoryState>): string {
  if (stored.length < CAPACITY && lost.length === 0) return 'Add four jobs, and see what Redis deletes.';
  if (policy === 'noeviction') return 'Redis deleted nothing, and the producer can try again.';
  if (policy === 'volatile-lru') return 'Now try `allkeys-lru`.';
  return fault || lost.every((key) => key === LOCK) ? 'Now try `noeviction`.' : 'Tap an evicted job to run it.';
}

export const SimpleCard = defineSimpleForms<MemoryState, MemoryActions>({
  eviction: {
    title: 'What a full Redis deletes',
    prompt: suggestStep,
    commands: {
      DEL: 'An eviction has the same effect as:',
      EXISTS: 'Check that the key is still there:',
      ZREM: 'Take the job from the delayed set:',
      HSET: 'Store a new job:',
      ZCARD: 'Count the finished jobs:',
    },
    Control: ({ act }) => (
      <Button main onClick={() => act('add')}>
        Add {BATCH} jobs
      </Button>
    ),
  },
});
