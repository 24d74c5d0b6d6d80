/** A colour by meaning. Blue is reserved for controls, so it is not a tone. */
export type Tone = 'ink' | 'muted' | 'due' | 'arrival' | 'success' | 'lost' | 'priority' | `priority-${2 | 3 | 4}`;

const PRIORITY_TONES: readonly Tone[] = ['ink', 'priority', 'priority-2', 'priority-3'];

/** @param priority 0 means no priority */
export function priorityTone(priority: number): Tone {
  return PRIORITY_TONES[priority] ?? 'priority-4';
}
