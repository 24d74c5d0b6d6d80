import { isEnvFile, LIMITS, type ProgramFile } from '#engine/runtime/index.ts';
import { parseSource } from '#workbench/analysis/ast/source.ts';
import { findSyntaxError } from '#workbench/analysis/syntax.ts';
import { applyEdits, type Step } from './edits.ts';
import { findBatchRuns } from './redis.ts';
import { callUnusedFunctions } from './steps/calls.ts';
import { declareHelpers, restoreImportedNames } from './steps/compiled.ts';
import { declareConnections, findDefaultClients, hasConnectionGap, insertConnections } from './steps/connections.ts';
import { addCounterparts } from './steps/counterparts.ts';
import { addImports } from './steps/imports.ts';
import { addLogging, printResults } from './steps/logging.ts';
import { importFromTabs, Refusal, replaceMissingModules, usesOtherLibrary } from './steps/modules.ts';
import { declareObjects } from './steps/objects.ts';
import { removeQueueSchedulers } from './steps/queue-scheduler.ts';
import { printReplies, printsNothing, sendBatches } from './steps/replies.ts';
import { addStandIns } from './steps/stand-ins.ts';
import { describeGuesses, summarise } from './summarise.ts';
import { findInstances, findProducers, reachOf } from './usage.ts';

/** Characters in all tabs together. This runs while the reader types, and fragments are far shorter. */
export const MAX_LENGTH = 30_000;
/** Different names, including globals. With more, the result would be mostly stand-ins. */
const MAX_UNDECLARED = 80;

export interface Completion {
  files: ProgramFile[];
  /** Phrases for a sentence, such as "a connection". Names are in backticks. */
  additions: string[];
  /** A sentence that says what had to be guessed, if anything did. */
  caveat: string | undefined;
}

function complete(files: readonly ProgramFile[]): Completion | undefined {
  let tabs = files.map((file) => parseSource(file));
  if (tabs.some(usesOtherLibrary)) return undefined;
  // The lab cannot run decorators, whatever is added.
  if (tabs.some(({ nodes }) => nodes.some(({ type }) => String(type) === 'Decorator'))) return undefined;
  if (tabs.reduce((sum, { undeclared }) => sum + undeclared.size, 0) > MAX_UNDECLARED) return undefined;
  for (const tab of tabs) tab.tabs = tabs;
  const additions: string[] = [];
  const guesses: string[] = [];

  /** The text is parsed again after each step, so a step treats added code like the reader's. */
  function apply(step: Step): void {
    const edits = step(tabs);
    for (const name of new Set(edits.map(({ file }) => file))) {
      const index = tabs.findIndex(({ file }) => file.name === name);
      const file = tabs[index]?.file ?? { name, source: '' };
      const own = edits.filter((edit) => edit.file === name);
      const tab = parseSource({ ...file, source: applyEdits(file.source, own) });
      tabs = index === -1 ? [...tabs, tab] : tabs.with(index, tab);
    }
    for (const tab of tabs) tab.tabs = tabs;
    additions.push(...edits.flatMap((edit) => edit.additions));
    guesses.push(...edits.flatMap((edit) => edit.guesses ?? []));
  }

  const isSilent = printsNothing(tabs);
  apply(replaceMissingModules);
  apply(restoreImportedNames);
  apply(importFromTabs);
  apply(declareHelpers);
  apply(removeQueueSchedulers);
  const hadConnectionGap = hasConnectionGap(tabs);
  const defaultClients = findDefaultClients(tabs);
  apply(declareObjects);
  apply(addStandIns);
  apply(callUnusedFunctions);
  const reaches = new Set(findProducers(tabs).map(({ node }) => reachOf(node, tabs)));
  // Nothing that can be added would run the code that adds jobs. A note on the run points to it.
  if (reaches.has('never') && !reaches.has('start')) return undefined;
  apply(addCounterparts);
  apply((current) => insertConnections(current, defaultClients, hadConnectionGap));
  apply(declareConnections);
  apply(addImports);
  if (isSilent && findInstances(tabs).length === 0) apply(sendBatches);
  // Without jobs there is no timeline, so a silent pipeline would leave nothing to look at.
  const showsNothing = isSilent && findInstances(tabs).length === 0 && findBatchRuns(tabs).length > 0;
  if (additions.length === 0 && !showsNothing) return undefined;
  apply(addLogging);
  apply(printResults);
  apply((current) => printReplies(current, isSilent));
  return { files: tabs.map(({ file }) => file), additions: summarise(additions), caveat: describeGuesses(guesses) };
}

/**
 * Adds what a fragment needs in order to run, by reading its text. Returns undefined if nothing is missing, or if the
 * code is too long, does not parse or is written for another library.
 */
export function completeProgram(
  files: readonly ProgramFile[],
  onError?: (error: unknown) => void,
): Completion | undefined {
  const length = files.reduce((sum, { source }) => sum + source.length, 0);
  if (files.length > LIMITS.files || length > MAX_LENGTH) return undefined;
  try {
    return complete(files);
  } catch (error) {
    onError?.(error);
    return undefined;
  }
}

/** Why completion failed. Undefined for a syntax error, because the editor and the run report that. */
export async function explainError(error: unknown, files: readonly ProgramFile[]): Promise<string | undefined> {
  if (error instanceof Refusal) return `The lab cannot complete this code, because ${error.message}`;
  const scripts = files.filter((file) => !isEnvFile(file) && !file.name.endsWith('.json'));
  const problems = await Promise.all(scripts.map(({ source }) => findSyntaxError(source)));
  return problems.some(Boolean)
    ? undefined
    : 'The lab could not check this code for missing parts, but you can still run it.';
}
