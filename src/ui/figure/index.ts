export { defineFigure } from './define-figure.tsx';
export type {
  ActionsProps,
  Advice,
  DrawingProps,
  FigureComponent,
  FigureProps,
  PartProps,
  TasksProps,
} from './types.ts';
export type { ShowDetail, StatesDetail } from './use-figure-links.ts';
export { useEagerValue } from './use-eager-value.ts';
