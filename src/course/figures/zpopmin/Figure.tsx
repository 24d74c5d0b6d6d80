import { MAIL } from '#engine/queue/index.ts';
import type { Frame } from '#engine/replay/index.ts';
import { Button, ButtonGroup } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { listNewcomers, STARVED, zpopmin, type ZpopminState } from './scenario.ts';
import { SimpleCard } from './simple-forms.tsx';

function suggestNextStep({ state, keys }: Frame<ZpopminState>): string | false {
  const waiting = keys.sortedSet(MAIL.prioritized);
  const hasOnlyPopped = state.popped.length > 0 && listNewcomers(state).length === 0;
  if (hasOnlyPopped && waiting.length > 0) return 'Keep popping until the set is empty.';
  if (!state.hasBeenBusy) return 'Now press “Busy day”, and watch `digest`.';
  const isWaiting = waiting.some(({ member }) => member === STARVED);
  return isWaiting && 'The rush is over. Pop one job at a time until `digest` runs.';
}

export default defineFigure(zpopmin, {
  title: 'The smallest score goes first',
  description:
    'Jobs line up for a worker, each standing on its score: one tall block for each unit of priority, and a sliver for its arrival number. `ZPOPMIN` hands the lowest job, the head, to the worker. A new urgent job goes ahead of every job with a larger priority number.',
  prompt: 'Watch `digest` on a busy day, or pop one job at a time.',
  followUp: suggestNextStep,
  keyCommands: ['ZPOPMIN', 'ZADD'],
  hasPlayer: true,
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  SimpleCard,
  startAgain: ({ keys }) => keys.sortedSet(MAIL.prioritized).length === 0 && ['again'],
  Actions({ act }) {
    return (
      <>
        <Button main onClick={() => act('busy')}>
          Busy day
        </Button>
        <Button onClick={() => act('pop')}>Pop one job</Button>
        <Button onClick={() => act('add', 1)}>Add urgent</Button>
      </>
    );
  },
  Options: ({ act }) => (
    <ButtonGroup label="Add a job with priority">
      {[1, 2, 3].map((tier) => (
        <Button key={tier} aria-label={`Add a job with priority ${tier}`} onClick={() => act('add', tier)}>
          {tier}
        </Button>
      ))}
    </ButtonGroup>
  ),
});
