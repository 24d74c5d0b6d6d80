import { press, together, type Gesture } from '../testing/contract.ts';
import { SOLUTIONS } from './solutions.ts';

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

export const goals = SOLUTIONS;

const addAll = (options: string): string =>
  ['remind_2dann', 'news_2dann', 'news_2dbob', 'news_2dcat', 'reset_2dbob']
    .map((id) => `.add-${id}-${options}`)
    .join('');

export const crowded = [
  ...Object.values(SOLUTIONS).map((link) => link.slice(1)),
  `${addAll('hour-1')}.boot-monday9.pass-hour`,
  `${addAll('none-0')}.take.take`,
  `${SOLUTIONS['password']!.slice(1)}.promote-0.promote-0`,
  `${addAll('none-10')}${'.take.finish'.repeat(4)}${'.take.fail.pass-hour'.repeat(3)}`,
  `${addAll('none-10')}.boot-monday9.promote-0.pause-on.pass-next`,
  '.command-LPUSH_20emq_3amail_3await_20a_20a_20WWWWWWWWWWWWWWWWWWWW',
  '.command-ZADD_20emq_3amail_3aprioritized_20_2dinf_20a_201_20b_20inf_20c',
];
