import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { countOrAge } from './scenario.ts';

const PROMPT = 'Kill the worker and see which alert notices.';

export default defineFigure(countOrAge, {
  title: 'Two alerts on one queue',
  description:
    'Two charts follow a harmless burst and then a dead worker. They show the number of waiting jobs and the age of the oldest one. Each has an alert threshold.',
  prompt: PROMPT,
  followUp: ({ state }) => !state.settings.isKilled && PROMPT,
  keyCommands: ['LLEN', 'HGET'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.settings.isKilled && ['rewind'],
  Actions: ({ frame, act }) => (
    <Button main disabled={frame.state.settings.isKilled} onClick={() => act('crash')}>
      Kill the worker
    </Button>
  ),
});
