import { Button, Slider } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { MAX_RATE, starvation } from './scenario.ts';
import { CLOSES, OPENS, TIERS, type Policy } from './traffic.ts';

const NEXT_POLICY: Readonly<Record<Policy, Policy>> = { strict: 'ageing', ageing: 'separate', separate: 'strict' };

export default defineFigure(starvation, {
  title: 'Low-priority jobs can wait forever',
  description:
    'Jobs stand in line for two workers. High-priority jobs wear crowns and jump ahead of low-priority ones, and a bar under each job shows how long it has waited. The policy can be strict priority, ageing or separate queues.',
  prompt: 'Play an hour and watch the low-priority jobs.',
  keyCommands: ['ZPOPMIN'],
  hasPlayer: true,
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.now === CLOSES && ['now', OPENS],
  Actions({ frame: { state }, act }) {
    return (
      <>
        <Button main disabled={state.now === CLOSES} onClick={() => act('hour')}>
          Play an hour
        </Button>
        <Button onClick={() => act('policy', NEXT_POLICY[state.policy])}>Next policy</Button>
      </>
    );
  },
  Options: ({ frame: { state }, act }) =>
    TIERS.map((tier) => (
      <Slider
        key={tier}
        label={`New ${tier}-priority jobs: ${state.rates[tier]} an hour`}
        min={1}
        max={MAX_RATE[tier]}
        value={state.rates[tier]}
        onChange={(rate) => act(tier, rate)}
      />
    )),
});
