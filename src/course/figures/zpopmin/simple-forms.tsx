import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import type { ZpopminActions, ZpopminState } from './scenario.ts';

export const SimpleCard = defineSimpleForms<ZpopminState, ZpopminActions>({
  pop: {
    title: 'The smallest score goes first',
    description: 'Jobs line up for a worker, each standing on its score. `ZPOPMIN` hands the lowest job to the worker.',
    prompt: ({ keys }) =>
      keys.list(MAIL.active).includes('invoice')
        ? '`invoice` arrived first, but both urgent jobs ran before it.'
        : 'Pop jobs until `invoice` gets its turn.',
    commands: {
      ZPOPMIN: 'Remove the job with the smallest score:',
      ZRANGE: 'Look at the job with the smallest score:',
    },
    Control: ({ frame: { keys }, act }) => (
      <Button main disabled={keys.sortedSet(MAIL.prioritized).length === 0} onClick={() => act('pop')}>
        Pop the next job
      </Button>
    ),
  },
});
