import type { OpenProgram, SessionState } from '#workbench/drafts/session.ts';
import { SCENARIOS } from '../share/scenarios.ts';

export interface LabProgram extends OpenProgram {
  /** The name of the example, until it is edited. */
  readonly example?: string | undefined;
}

export interface WorkspaceState extends LabProgram, SessionState {
  /** Changes whenever the editor and the results should start afresh. */
  readonly generation: number;
  readonly isOpening: boolean;
  /** Whether the reader has edited or run the program since it was opened, or opened it from files. */
  readonly isTouched: boolean;
}

export const DEFAULT_PROGRAM: LabProgram = { ...SCENARIOS.outage, example: 'outage' };

export const INITIAL_STATE: WorkspaceState = {
  ...DEFAULT_PROGRAM,
  drafts: [],
  isSaved: true,
  generation: 0,
  isOpening: false,
  isTouched: false,
};
