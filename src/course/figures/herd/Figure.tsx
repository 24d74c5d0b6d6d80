import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { herd } from './scenario.ts';

export default defineFigure(herd, {
  title: '1000 jobs fail together',
  description:
    'Two crowds of jobs retry against a service. Without jitter they arrive in waves that crash it. With jitter they arrive a few at a time, and it serves them all. Two charts on the same scale compare the peak load with the service’s capacity.',
  prompt: 'Retry the jobs, with and without jitter.',
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions: ({ act }) => (
    <Button main onClick={() => act('play')}>
      Retry the jobs
    </Button>
  ),
  Options: ({ frame: { state }, act }) => (
    <>
      <Choice
        label="Base delay"
        options={herd.actions.delay.params[0].labels}
        value={String(state.delay)}
        onChange={(ms) => act('delay', ms)}
      />
      <Button onClick={() => act('outage')}>Pick new random delays</Button>
    </>
  ),
});
