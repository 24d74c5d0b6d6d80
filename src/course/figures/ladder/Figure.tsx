import { Button, ButtonGroup } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { ladder, MORE_JOBS } from './scenario.ts';

export default defineFigure(ladder, {
  title: 'Priority first, then arrival',
  description:
    'Jobs line up for a worker in run order. Each stands on one block for each unit of its priority, and is stamped with its arrival number. Lower priority numbers run first, and jobs with the same priority run in arrival order.',
  prompt: 'Add an urgent job, or drag a job’s priority.',
  keyCommands: ['ZADD', 'ZPOPMIN', 'INCR'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.added === MORE_JOBS.length && ['again'],
  Actions: ({ frame: { state }, act }) => (
    <>
      <Button main disabled={state.added === MORE_JOBS.length} onClick={() => act('enqueue', 1)}>
        Add urgent
      </Button>
      <Button onClick={() => act('pop')}>Take next</Button>
    </>
  ),
  Options: ({ act }) => (
    <ButtonGroup label="Add a job with priority">
      {[1, 2, 3, 4].map((tier) => (
        <Button key={tier} aria-label={`Add a job with priority ${tier}`} onClick={() => act('enqueue', tier)}>
          {tier}
        </Button>
      ))}
    </ButtonGroup>
  ),
});
