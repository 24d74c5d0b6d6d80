/** Says whether the reader has finished a route, and what is left if they have not. */
import { count, list } from '#lib/words.ts';
import type { Reader } from '#progress/reader.ts';
import { ROUTE_NAMES, type Route } from '#progress/route.ts';
import { hasBegun, hasFinished, isNew, stopsLeft, type Routes } from '#progress/stops.ts';

export interface Outcome {
  /** The route that is left to do, or the full course once that is finished too. */
  readonly route: Route;
  readonly text: string;
}

const NOUNS = { lesson: 'lesson', step: 'build step', incident: 'incident' } as const;

export function describeOutcome({ progress, route: chosen }: Reader, routes: Routes): Outcome {
  if (hasFinished(progress, routes.full)) {
    const added = stopsLeft(progress, routes.full).length;
    const news = added > 0 ? ` It has ${count(added, 'new stop')} to try.` : '';
    return { route: 'full', text: `You have finished the full course.${news}` };
  }
  if (!hasBegun(progress, routes.full)) return { route: 'core', text: 'You have not finished a lesson yet.' };

  const hasReadAll = stopsLeft(progress, routes.full).every(({ kind }) => kind !== 'lesson');
  const isCoreFinished = hasFinished(progress, routes.core);
  const route = hasReadAll || isCoreFinished ? 'full' : chosen;
  const left = stopsLeft(progress, routes[route]).filter((stop) => !isNew(progress, stop));
  const counts = Object.entries(NOUNS).flatMap(([kind, noun]) => {
    const { length } = left.filter((stop) => stop.kind === kind);
    return length > 0 ? [count(length, noun)] : [];
  });
  const sentences = [
    hasReadAll ? 'You have read every lesson.' : isCoreFinished && 'You have finished the core path.',
    `The ${ROUTE_NAMES[route].toLowerCase()} has ${list(counts)} left.`,
  ];
  return { route, text: sentences.filter(Boolean).join(' ') };
}
