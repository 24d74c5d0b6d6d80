import { MAX_PRIORITY } from '#engine/queue/index.ts';
import { Button, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import './edge-of-the-double.css';
import { edgeOfTheDouble, TIERS } from './scenario.ts';

export default defineFigure(edgeOfTheDouble, {
  title: 'The gaps beyond 2⁵³',
  description:
    'Six jobs with the same priority stand on a staircase of scores, one step for each arrival number. Beyond 2⁵³ a double cannot hold the odd steps, so three jobs are rounded to the same height and run in name order.',
  prompt: 'Raise the priority by one.',
  followUp: ({ state }) => state.tier > MAX_PRIORITY && 'Drag the priority back to BullMQ’s limit, 2,097,151.',
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.tier === TIERS.max && ['tier', MAX_PRIORITY],
  Actions: ({ frame, act }) => (
    <Button main disabled={frame.state.tier === TIERS.max} onClick={() => act('next')}>
      Priority + 1
    </Button>
  ),
  Options: ({ frame, act }) => (
    <Switch checked={frame.state.reach > 0} onChange={(isOn) => (isOn ? act('overflow') : act('counters', 'start'))}>
      Counter at 2³²
    </Switch>
  ),
});
