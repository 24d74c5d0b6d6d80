import type { Frame } from '#engine/replay/index.ts';
import { Button, Slider } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { MAX_RATE, starvation, type StarvationState } from './scenario.ts';
import { CLOSES, OPENS, TIERS } from './traffic.ts';

const PROMPT = 'Play an hour and watch the low-priority jobs.';

function suggestPolicy({ state: { now, policy } }: Frame<StarvationState>): string | false {
  if (now === OPENS) return PROMPT;
  if (policy === 'strict') return 'Choose “Ageing” to give the low-priority jobs a turn.';
  return policy === 'ageing' && 'Now compare that with “Separate queues”.';
}

export default defineFigure(starvation, {
  title: 'Low-priority jobs can wait forever',
  description:
    'Jobs stand in line for two workers. High-priority jobs wear crowns and jump ahead of low-priority ones, and a bar under each job shows how long it has waited. The policy can be strict priority, ageing or separate queues.',
  prompt: PROMPT,
  followUp: suggestPolicy,
  keyCommands: ['ZPOPMIN'],
  hasPlayer: true,
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.now === CLOSES && ['now', OPENS],
  Actions: ({ frame: { state }, act }) => (
    <Button main disabled={state.now === CLOSES} onClick={() => act('hour')}>
      Play an hour
    </Button>
  ),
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
