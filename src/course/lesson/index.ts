/** What the MDX of a lesson may use. */
export { default as Beside } from './components/Beside.astro';
export { default as Checklist } from './components/Checklist.astro';
export { default as Cron } from './commands/Cron.astro';
export { default as Deeper } from './components/Deeper.astro';
export { default as Example } from './code/Example.astro';
export { default as Exercise } from './components/Exercise.astro';
export { default as Predict } from './quiz/Predict.astro';
export { default as RealCode } from './code/RealCode.astro';
export { default as Recap } from './components/Recap.astro';
export { default as Redis } from './commands/Redis.astro';
export { ScoreBits } from './components/ScoreBits.tsx';
export { default as ScriptCard } from './script-card/ScriptCard.astro';
export { default as Show } from './components/Show.astro';
export { default as StarterTest } from './code/StarterTest.astro';
export { default as Term } from './components/Term.astro';
