/** Decides which questions a review may ask. */
import type { QuestionName } from '#course/lesson/questions/index.ts';
import { isRead, pageProgress, type Progress } from '#progress/progress.ts';
import type { Route } from '#progress/route.ts';

export const ROUND_LENGTH = 10;

/** The id of the topic that covers whatever the reader has read. */
export const READ_SO_FAR = 'read';

export interface ReviewQuestion {
  readonly name: QuestionName;
  readonly lesson: { readonly url: string; readonly title: string };
  /** The variant that the lesson opens with. */
  readonly lessonSeed: number;
  /** Whether it is inside “Going deeper”. */
  readonly isOptional: boolean;
  /** Retired questions from the same lesson. A reader who missed one is asked this instead. */
  readonly replaces: readonly string[];
}

/** A module or a route. `/review/?module=ID` selects it. */
export interface Topic {
  readonly id: string;
  readonly title: string;
  /** Paths. */
  readonly lessons: readonly string[];
}

export interface History {
  readonly progress: Progress;
  readonly misses: readonly string[];
}

export const hasAnswered = ({ progress }: History, { name, lesson }: ReviewQuestion): boolean =>
  pageProgress(progress, lesson.url).right.includes(name);

export const hasMissed = ({ misses }: History, { name, replaces }: ReviewQuestion): boolean =>
  [name, ...replaces].some((missed) => misses.includes(missed));

/**
 * An optional question is included only if the reader has tried it.
 * @param topic undefined for the lessons read so far, plus any other questions that the reader has tried
 */
export function selectQuestions(
  questions: readonly ReviewQuestion[],
  topic: Topic | undefined,
  history: History,
): ReviewQuestion[] {
  return questions.filter((question) => {
    const { lesson, isOptional } = question;
    if (topic && !topic.lessons.includes(lesson.url)) return false;
    if (hasMissed(history, question) || hasAnswered(history, question)) return true;
    return !isOptional && (topic !== undefined || isRead(history.progress, lesson.url));
  });
}

/** The topic to offer when the link names none. A reader with no progress gets the core path. */
export function defaultTopic(
  questions: readonly ReviewQuestion[],
  core: Topic,
  route: Route,
  history: History,
): string {
  const hasFinishedCore = route === 'core' && core.lessons.every((url) => isRead(history.progress, url));
  // A lesson sends the reader here to earn a question that they missed, which may be off the core path.
  const hasOtherMiss = questions.some((each) => hasMissed(history, each) && !core.lessons.includes(each.lesson.url));
  return (hasFinishedCore && !hasOtherMiss) || selectQuestions(questions, undefined, history).length === 0
    ? core.id
    : READ_SO_FAR;
}
