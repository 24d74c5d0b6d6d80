import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { Frame } from '#engine/replay/index.ts';
import { Button, ButtonGroup } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { BACKUP, ladder, MORE_JOBS, type LadderState } from './scenario.ts';

const PROMPT = 'Prioritise `backup`, and watch where it goes.';

/** Whether `backup` is still waiting with a priority number above 1. */
const canHurryBackup = ({ keys }: Frame<LadderState>): boolean =>
  keys.sortedSet(MAIL.prioritized).some(({ member, score }) => member === BACKUP && unpackPrioritized(score).tier > 1);

export default defineFigure(ladder, {
  title: 'Priority first, then arrival',
  description:
    'Jobs line up for a worker in run order. Each stands on one block for each unit of its priority, and is stamped with its arrival number. Lower priority numbers run first, and jobs with the same priority run in arrival order.',
  prompt: PROMPT,
  followUp: (frame) => canHurryBackup(frame) && PROMPT,
  keyCommands: ['ZADD', 'ZPOPMIN', 'ZREM', 'INCR'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: (frame) => !canHurryBackup(frame) && ['again'],
  Actions: ({ frame, act }) => (
    <>
      <Button main disabled={!canHurryBackup(frame)} onClick={() => act('change', BACKUP, 1)}>
        Prioritise backup
      </Button>
      <Button disabled={frame.state.added === MORE_JOBS.length} onClick={() => act('enqueue', 1)}>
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
