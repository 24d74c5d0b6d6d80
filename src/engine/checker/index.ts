/** The checker's requests and reports. `execution.ts` runs the searches. */
export { demoSchema, type Demo, type DemoEvent, type DemoJob, type DemoRequest } from './demo/demo.ts';
export { raceReportSchema, type RaceReport } from './pollers/report.ts';
export {
  BACKLOGS,
  costsSchema,
  reportSchema,
  type CheckRequest,
  type CheckResult,
  type Costs,
  type Replay,
  type Report,
} from './queue/report.ts';
export { RULES, rulesOfStep } from './queue/rules.ts';
export { nameOfStep, STEP_COUNT, STEP_NAMES, type StepName } from './queue/steps.ts';
export { suggestCommand } from './suggest-command.ts';
export type { Row, Trace } from './trace/trace.ts';
