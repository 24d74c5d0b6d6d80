import { MAX_PRIORITY } from '#engine/queue/index.ts';
import { Button, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { edgeOfTheDouble, TIERS } from './scenario.ts';

export default defineFigure(edgeOfTheDouble, {
  title: 'The gaps beyond 2⁵³',
  description:
    'Six jobs land on a number line of the scores that a double can hold. Beyond 2⁵³ the odd numbers are missing, so jobs share a score, and their lines cross as they run out of order.',
  prompt: 'Raise the priority by one.',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame, act }) => (
    <>
      <Button main onClick={() => (frame.state.tier === TIERS.max ? act('tier', MAX_PRIORITY) : act('next'))}>
        {frame.state.tier === TIERS.max ? 'Start again' : 'Priority + 1'}
      </Button>
      <Switch checked={frame.state.reach > 0} onChange={(isOn) => (isOn ? act('overflow') : act('counters', 'start'))}>
        Counter at 2³²
      </Switch>
    </>
  ),
});
