import { defineFigure } from '#ui/figure/index.ts';
import { Controls } from './Controls.tsx';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { workshop } from './scenario.ts';
import { TaskPanel } from './TaskPanel.tsx';
import './workshop.css';

export default defineFigure(workshop, {
  title: 'Run an email queue by hand',
  description:
    'A job’s route through the queue: from the mail app to `wait` or `prioritized`, by way of `delayed` if it has a delay. A worker takes it from there to `completed`, to `failed` or back to `delayed` for a retry.',
  keyCommands: ['ZPOPMIN', 'RPOPLPUSH', 'LPUSH', 'ZADD', 'ZREM'],
  scenery: 'line',
  height: HEIGHT,
  Tasks: TaskPanel,
  Drawing,
  Actions: Controls,
});
