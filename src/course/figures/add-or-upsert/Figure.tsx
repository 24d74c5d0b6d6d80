import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { HEIGHT } from '../shared/drawings/boots/layout.ts';
import { Drawing } from './Drawing.tsx';
import { addOrUpsert, SERVERS } from './scenario.ts';

export default defineFigure(addOrUpsert, {
  title: 'Five servers, one schedule',
  description:
    'Five servers declare one schedule as they boot. Plain adds leave five jobs, so each user gets five emails. Each upsert replaces the pending job, which leaves one.',
  prompt: 'Deploy four more servers.',
  hasPlayer: true,
  keyCommands: ['ZADD', 'ZREM'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.history.length === SERVERS && ['again'],
  Actions: ({ frame, act }) => (
    <Button main disabled={frame.state.history.length === SERVERS} onClick={() => act('deploy')}>
      Deploy
    </Button>
  ),
});
