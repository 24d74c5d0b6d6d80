import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { busyWorkers, type BusyWorkersActions, type BusyWorkersState } from './scenario.ts';
import { Setting } from './Setting.tsx';

const SimpleCard = defineSimpleForms<BusyWorkersState, BusyWorkersActions>({
  worker: {
    title: 'Every worker is busy',
    prompt: ({ state }) => (state.run.workers > 2 ? 'Its spare time clears each burst.' : 'Add a third worker.'),
    commands: {
      LLEN: 'Count the jobs in the longest line:',
      RPOP: 'A free worker takes the next job:',
      LPUSH: 'Add a job to the line:',
      ZCARD: 'Count the jobs in the longest line:',
      ZPOPMIN: 'A free worker takes the next job:',
      ZADD: 'Add a job to the line:',
    },
    Control: Setting,
  },
});

export default defineFigure(busyWorkers, {
  title: 'Five minutes, 55 jobs',
  description:
    'Eleven jobs arrive each minute on average, and queue for workers that each run one 10-second job at a time. A chart shows how long each job waited, and when a worker was free. After a run, the picture shows the line at its longest.',
  prompt: 'Turn the switch on, and watch the line.',
  keyCommands: ['LLEN', 'ZCARD', 'RPOP', 'ZPOPMIN', 'LPUSH', 'ZADD'],
  hasPlayer: true,
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  SimpleCard,
  Actions: (props) => (
    <>
      <Setting {...props} />
      <Button onClick={() => props.act('shuffle')}>Shuffle</Button>
    </>
  ),
});
