import { extractMessages, MESSAGES } from '#engine/diagnosis/index.ts';

export interface KnownError {
  readonly title: string;
  readonly url: string;
  /** Backticks mark code. */
  readonly detail: string;
  /** The message itself, without ids or anything else that was pasted with it. */
  readonly wording: string;
}

/** The errors in a text that the inspector recognises, with causes before their effects. */
export function findErrors(text: string): KnownError[] {
  const wordings = new Map(extractMessages(text).messages.map(({ id, wording }) => [id, wording]));
  return Array.from(wordings, ([id, wording]) => {
    const { title, cause, fix, lesson } = MESSAGES[id];
    return { title, url: lesson, detail: `${cause} ${fix}`, wording };
  });
}
