/** The line and the bar that open a lesson's ending. */
import { quantity } from '#lib/words.ts';
import { isRead } from '#progress/completion.ts';
import { pageProgress, type Progress } from '#progress/progress.ts';

export interface Status {
  readonly heading: string;
  readonly isComplete: boolean;
  /** Empty until there is something to count. */
  readonly tally: string;
  /** Whether each lesson or task is done. */
  readonly segments: readonly boolean[];
}

/** What can be done on a page. */
export interface Work {
  readonly path: string;
  /** The questions outside “Going deeper”. */
  readonly questions: readonly string[];
  /** The workshop's main tasks, as they are stored. A lesson has none. */
  readonly tasks: readonly string[];
}

/** @param group the paths of the lessons in the bar */
export function describeStatus(
  { path, questions, tasks }: Work,
  group: readonly string[],
  progress: Progress,
  milestone?: string,
): Status {
  const { read, right, goals } = pageProgress(progress, path);
  // Earlier releases marked the workshop as read on scrolling, so only its tasks can show that it is complete.
  if (tasks.length > 0) {
    const segments = tasks.map((task) => goals.includes(task));
    const done = segments.filter(Boolean).length;
    const isComplete = done === tasks.length;
    const heading = isComplete
      ? (milestone ?? 'Workshop complete')
      : done > 0
        ? 'Workshop in progress'
        : 'Workshop not started';
    return { heading, isComplete, tally: `${done} of ${tasks.length} tasks`, segments };
  }
  const correct = questions.filter((question) => right.includes(question)).length;
  return {
    heading: read ? (milestone ?? 'Lesson complete') : 'End of the lesson',
    isComplete: read,
    tally: correct > 0 ? `${correct} of ${quantity(questions.length, 'question')}` : '',
    segments: group.map((lesson) => isRead(progress, lesson)),
  };
}
