import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import type { WaitFirstActions, WaitFirstState } from './scenario.ts';

export const SimpleCard = defineSimpleForms<WaitFirstState, WaitFirstActions>({
  take: {
    title: 'One job has no priority',
    prompt: ({ keys }) =>
      keys.list(MAIL.wait).length > 0 ? 'Take the next job.' : '`job-5` arrived last, and still ran before priority 1.',
    commands: {
      ZPOPMIN: 'Remove the job with the smallest score:',
      RPOPLPUSH: 'Take the oldest job from the wait list:',
      LPUSH: 'Add a job to the wait list:',
    },
    Control: ({ frame: { keys }, act }) => (
      <Button main disabled={keys.sortedSet(MAIL.prioritized).length === 0} onClick={() => act('pop')}>
        Take the next job
      </Button>
    ),
  },
});
