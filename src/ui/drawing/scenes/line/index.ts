export { Formula, Term } from './Floor.tsx';
export { LineScene, type LineGeometry } from './LineScene.tsx';
export { topOf } from './spots.ts';
export type { QueuedJob, ScoredJob } from './types.ts';
export { groupDigits } from './format-score.ts';
export { useOvertaking } from './use-overtaking.ts';
