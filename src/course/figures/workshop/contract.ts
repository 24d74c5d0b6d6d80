import { press, together, type Gesture } from '../testing/contract.ts';

const select =
  (name: string, label: string): Gesture =>
  (figure) =>
    figure.getByRole('combobox', { name }).selectOption({ label });

/** The first gesture is repeated after the others, so it sets every field that they change. */
export const gestures: readonly Gesture[] = [
  together(press('Email'), select('Job', 'news-ann'), press('now'), press('10'), press('Add job')),
  together(select('Job', 'reset-bob'), press('1'), press('Add job')),
  press('Take next job'),
  press('Fail'),
  together(select('Job', 'remind-ann'), press('in 24 h'), press('Add job')),
  together(press('Schedule'), press('Start a server')),
];

export { SOLUTIONS as goals } from './solutions.ts';
