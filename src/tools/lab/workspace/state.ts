import type { Draft, Program } from '#workbench/drafts/store.ts';
import { SCENARIOS } from '../share/scenarios.ts';

export interface Notice {
  readonly text: string;
  readonly isProblem?: boolean;
  readonly undo?: () => void;
}

export interface OpenProgram extends Program {
  /** Where edits are saved. An example or link has none until it is edited or run. */
  readonly draft?: Draft | undefined;
  /** The name of the example, until it is edited. */
  readonly example?: string | undefined;
  readonly notice?: Notice | undefined;
}

export interface WorkspaceState extends OpenProgram {
  readonly drafts: readonly Draft[];
  /** Changes whenever the editor and the results should start afresh. */
  readonly generation: number;
  readonly isOpening: boolean;
  /** Whether the reader has edited or run the program since it was opened, or opened it from files. */
  readonly isTouched: boolean;
}

export const DEFAULT_PROGRAM: OpenProgram = { ...SCENARIOS.outage, example: 'outage' };

export const INITIAL_STATE: WorkspaceState = {
  ...DEFAULT_PROGRAM,
  drafts: [],
  generation: 0,
  isOpening: false,
  isTouched: false,
};
