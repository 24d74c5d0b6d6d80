/** What the MDX of a lesson may use. */
export { default as Beside } from './Beside.astro';
export { default as BuildStep } from './BuildStep.astro';
export { default as Contrast } from './Contrast.astro';
export { default as Cron } from './Cron.astro';
export { default as Deeper } from './Deeper.astro';
export { default as EchoMQ } from './EchoMQ.astro';
export { default as Example } from './Example.astro';
export { default as Exercise } from './Exercise.astro';
export { default as Predict } from './Predict.astro';
export { default as RealCode } from './RealCode.astro';
export { default as Recap } from './Recap.astro';
export { default as Recipe } from './Recipe.astro';
export { default as Redis } from './Redis.astro';
export { default as Show } from './Show.astro';
export { default as Term } from './Term.astro';
export { default as Textbook } from './Textbook.astro';
