/** Diagnoses a queue from a snapshot, replies or error messages. */
export { describeReading, MEANINGS } from './rules/replies/number.ts';
export { RUN_ORDER } from './rules/replies/run-order.ts';
export { isAlarm, type Diagnosis } from './diagnosis.ts';
export { factsFromSnapshot } from './facts/from-snapshot.ts';
export { isLocked, readyJobs } from './facts/jobs.ts';
export { memoryUse } from './facts/server.ts';
export type { Job, KeyFacts, ObservedQueue } from './facts/types.ts';
export {
  Inspection,
  type ElementQuery,
  type Entry,
  type InspectionInput,
  type InspectionResult,
  type KeySummary,
} from './inspection.ts';
export { MESSAGES, type KnownMessage } from './messages/table.ts';
export { cleanLogText } from './parse/clean.ts';
export { CLI, parseCliArguments } from './parse/commands/cli-options.ts';
export { shellWords } from './parse/commands/shell-words.ts';
export {
  CLIENT_NAME,
  findEchoedText,
  splitPrompt,
  startsWithCommand,
  type PromptedLine,
} from './parse/commands/prompt.ts';
export { plainTypography } from './parse/commands/typography.ts';
export { parseConnection, toCommandLine } from './parse/connection.ts';
export { ENCODED_PASSWORD, expandUrl } from './parse/connection-url.ts';
export { OMITTED_WRAPPER } from './parse/container.ts';
export { readTextFile } from './parse/file.ts';
export { checkSize, LIMITS } from './parse/limits.ts';
export { findLuaScript, usesScriptApi } from './parse/lua.ts';
export { extractMessages } from './parse/messages.ts';
export { MIXED_LEX_RANGE, parseLexRange } from './pitfalls/lex-range.ts';
export { offerPackedReading } from './pitfalls/packed-reading.ts';
export type { Pitfall } from './pitfalls/pitfall.ts';
export { findRoundedScore, findRoundedSum } from './pitfalls/rounding.ts';
export { findRepeatedMember } from './pitfalls/same-member.ts';
export { scoreArguments } from './pitfalls/score-arguments.ts';
export { findUnitMismatch, scoreBounds } from './pitfalls/units.ts';
export { ABORTED_EXEC } from './pitfalls/watch.ts';
export { decodePriority } from './rules/score-formats.ts';
export { isTimeInSeconds, TROUBLES } from './rules/troubles.ts';
export type { Vital } from './verdict/vitals.ts';
export { hasCredential, SECRET } from './share/credentials.ts';
export type { ShareRequest } from './share/index.ts';
export { fromFragment } from './share/link.ts';
export { sequentialAliases } from './share/redact/aliases.ts';
export { quotePath, splitConnection, type Client } from './shell-command.ts';
export {
  buildSnapshotCommand,
  buildSnapshotFileCommand,
  SNAPSHOT_FILE_NAME,
  SNAPSHOT_SCRIPT,
  snapshotKey,
} from './snapshot/command.ts';
export type { Snapshot } from './snapshot/schema.ts';
export { asCode, duration, formatLocalTime, formatUtc, fromNow, isExactWait, jobName, memberName } from './format.ts';
