/** Searches for races and crashes. This is a second entry point because it includes the runtime. */
export { recordDemo } from './demo/record-demo.ts';
export { searchPollers } from './pollers/search-pollers.ts';
export { checkQueue } from './queue/check-queue.ts';
export { measureCosts } from './queue/measure-costs.ts';
