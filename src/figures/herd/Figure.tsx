import { Button, Choice, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { herd } from './scenario.ts';

export default defineFigure(herd, {
  title: '1000 jobs fail together',
  description:
    'A histogram of retries. Without jitter they arrive in waves that crash the service. Jitter spreads them out.',
  prompt: 'Turn jitter on.',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame: { state }, act }) => (
    <>
      <Switch main checked={state.jitter > 0} onChange={(isOn) => act('jitter', isOn ? 100 : 0)}>
        Jitter
      </Switch>
      <Button disabled={state.jitter === 0} onClick={() => act('outage')}>
        Run again
      </Button>
    </>
  ),
  Options: ({ frame: { state }, act }) => (
    <Choice
      label="Base delay"
      options={herd.actions.delay.params[0].labels}
      value={String(state.delay)}
      onChange={(ms) => act('delay', ms)}
    />
  ),
});
