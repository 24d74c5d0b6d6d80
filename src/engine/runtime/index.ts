/** Describes a run, and reads and explains its record. `execution.ts` runs it. */
export { findRemover, listChildren } from './explain/account.ts';
export { describeAttempt, describeFailure } from './explain/describe-attempt.ts';
export { describeWait, type DescribedWait } from './explain/describe-wait.ts';
export { describeFault, hasRandomId, isScheduled, jobLabel, roughTime } from './explain/labels.ts';
export { LESSONS, type Explanation, type Lesson } from './explain/lessons.ts';
export { intervalOf, NOTICEABLE, type Run } from './explain/wait.ts';
export { isTypeScript } from './language.ts';
export { LIMITS } from './limits.ts';
export { matchTabs, resolveTab } from './modules/resolve-tab.ts';
export { isEnvFile } from './node/dotenv.ts';
export { fromWallTime, offsetAt } from './node/time-zone.ts';
export { STATE_KEYS } from './record/job-tracker.ts';
export { KeyReplay } from './record/key-replay.ts';
export type { Hold, JobRecord, JobState, RunRecord, Span } from './record/run-record.ts';
export { decodeWrite, fieldOf, splitKey, type Write } from './record/write.ts';
export type { ConsoleLine, RunError, RunResult } from './run-result.ts';
export { DEFAULT_SETTINGS, type Fault, type ProgramFile, type RunSpec } from './run-spec.ts';
export { validateSpec } from './validate-spec.ts';
