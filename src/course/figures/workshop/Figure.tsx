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
    'A mail app adds jobs to a timeline, `delayed`, or to the line for the worker, which is `wait` followed by `prioritized`. From the worker, a job goes to `completed`, to `failed` or back to `delayed` for a retry.',
  keyCommands: ['ZPOPMIN', 'RPOPLPUSH', 'LPUSH', 'ZADD', 'ZREM'],
  scenery: 'line',
  height: HEIGHT,
  Tasks: TaskPanel,
  Drawing,
  Actions: Controls,
});
