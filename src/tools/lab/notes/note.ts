import type { AnyNode } from 'acorn';
import type { Lesson, Run } from '#engine/runtime/index.ts';
import { sourceOf, type Source } from '#workbench/analysis/ast/source.ts';

/** A run with its parsed tabs. There are none if the code is nested too deeply to read. */
export interface ParsedRun extends Run {
  readonly tabs: readonly Source[];
}

/** Something worth knowing about a run that the program itself may not print. */
export interface Note {
  /** A warning is almost certainly a mistake. Anything that a correct program can cause is only information. */
  readonly level: 'warning' | 'info';
  readonly kind:
    | 'option'
    | 'wrong-queue'
    | 'no-worker'
    | 'no-jobs'
    | 'not-run'
    | 'removed'
    | 'kept'
    | 'unawaited'
    | 'duplicate'
    | 'known-error'
    | 'failure'
    | 'backoff'
    | 'due'
    | 'exit'
    | 'limit';
  /** Backticks mark code. */
  readonly text: string;
  /** An error message, shown exactly as it is. */
  readonly quote?: string;
  /** A short form of the note for the status line. */
  readonly status?: string | undefined;
  readonly place?: Place | undefined;
  readonly lesson?: Lesson | undefined;
  /** Longer runs to offer, with their durations in ms. */
  readonly reruns?: readonly { readonly label: string; readonly duration: number }[];
}

export interface Place {
  readonly process: string;
  readonly line: number;
}

export const placeOf = (node: AnyNode): Place => ({ process: sourceOf(node).file.name, line: node.loc!.start.line });
