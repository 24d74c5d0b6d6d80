import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { POLICIES, starvation } from './scenario.ts';
import { CLOSES, OPENS } from './traffic.ts';

export default defineFigure(starvation, {
  title: 'The same jobs under three policies',
  description:
    'High-priority and low-priority jobs arrive under strict priority, ageing and separate queues. Each waiting job is a bar that grows as it waits, and each policy piles up the low-priority jobs that its two workers have started.',
  prompt: 'Play an hour and watch the low-priority jobs.',
  keyCommands: ['ZPOPMIN'],
  hasPlayer: true,
  height: HEIGHT,
  Drawing,
  Actions({ frame, act }) {
    const isFinished = frame.state.now === CLOSES;
    return (
      <Button main style={{ minWidth: '8.5em' }} onClick={() => (isFinished ? act('now', OPENS) : act('hour'))}>
        {isFinished ? 'Start again' : 'Play an hour'}
      </Button>
    );
  },
  Options: ({ frame, act }) => (
    <Choice
      label="Show commands for"
      options={POLICIES}
      value={frame.state.policy}
      onChange={(policy) => act('policy', policy)}
    />
  ),
});
