import { flip, press, type Gesture } from '../testing/contract.ts';

export const gestures: readonly Gesture[] = [press('Add audit'), flip('Wake the worker'), press('Add audit')];

export const goals = { 'on-time': '1.add.marker-on' };

export const crowded = ['.marker-on', '.add', '.marker-on.add'];
