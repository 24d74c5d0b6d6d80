export type { Tick } from './Ruler.tsx';
export { TimelineScene } from './TimelineScene.tsx';
export type { ClaimedJob, Sleep, TimedJob } from './types.ts';
export type { TimedVerdict } from './Verdicts.tsx';
