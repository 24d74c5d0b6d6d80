export type { Measures as PromotionMeasures } from './measures.ts';
export { PromotionScene } from './PromotionScene.tsx';
export type { DelayedJob } from './types.ts';
