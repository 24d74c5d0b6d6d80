import { flip, option, press, together, typeIn, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [
  flip('INCR counter'),
  option(together(typeIn('Job name', 'Zulu'), press('Add job'))),
  option(together(typeIn('Job name', '<b>größe</b>'), press('Add job'))),
  (figure) => figure.locator('.incr-counter:visible').click(),
];

export const goals = { 'first-come': '1.counter-on.add-abc', 'jump-the-queue': '1.add-Zulu' };

export const crowded = ['.add-WWWWWWWWWWWW.add-mmmmmmmmmmmm', '.add-Zulu.add-a.counter-on'];
