import { withoutBase } from '#base-path.ts';
import { markReached, pageProgress } from '#reader/progress.ts';
import { getProgress, updateProgress, watchProgress } from '#reader/progress-store.ts';
import type { Frame, Goal, Scenario } from '#replay/index.ts';
import { useEffect, useState, useSyncExternalStore, type ReactNode } from 'react';
import { Button } from './controls/index.ts';

/** Where there are more goals, one is shown at a time, and can be reached. */
const MAX_LISTED = 3;

interface GoalsProps {
  readonly goals: readonly Pick<Goal<unknown>, 'name' | 'text' | 'isExtra'>[];
  readonly reached: ReadonlySet<string>;
  /** Gives the next hint; left out: there are none. */
  readonly hint: (() => void) | undefined;
}

/** What there is to bring about in a figure, ticked once it was. */
export function Goals({ goals, reached, hint }: GoalsProps): ReactNode {
  const current = goals.find(({ name }) => !reached.has(name));
  const isLong = goals.length > MAX_LISTED;
  const list = (
    <ol
      className="figure-goals"
      aria-label={goals.length === 1 ? 'Goal' : 'Goals'}
      data-one-at-a-time={isLong || undefined}
    >
      {goals.map(({ name, text, isExtra }) => (
        <li
          key={name}
          data-goal={name}
          data-reached={reached.has(name) || undefined}
          data-next={name === current?.name || undefined}
        >
          <i aria-hidden="true" />
          <span>
            {isLong &&
              numberOf(
                name,
                goals.filter((goal) => goal.isExtra === isExtra),
              )}
            {text}
            {reached.has(name) && <span className="visually-hidden"> Reached.</span>}
          </span>
        </li>
      ))}
    </ol>
  );
  if (!hint) return list;
  return (
    <div className="figure-hinted">
      {list}
      <Button disabled={!current} onClick={hint}>
        Hint
      </Button>
    </div>
  );
}

function numberOf(name: string, alike: GoalsProps['goals']): string {
  const number = `${alike.findIndex((goal) => goal.name === name) + 1} of ${alike.length}: `;
  return alike[0]?.isExtra ? `Harder, ${number}` : number;
}

interface UseHints {
  /** Undefined once something else has happened. */
  readonly sentence: string | undefined;
  /** Counts the hints that were given. */
  readonly turn: number;
  readonly give: (() => void) | undefined;
}

/** Gives hints to the goal that is next: one more each time, until the plainest. */
export function useHints<State>(
  goals: readonly Goal<State>[] = [],
  reached: ReadonlySet<string>,
  frame: Frame<State>,
): UseHints {
  const { name = '', hints = [] } = goals.find((goal) => !reached.has(goal.name)) ?? {};
  const [given, setGiven] = useState({ goal: '', count: 0, turn: 0, at: frame });
  const count = given.goal === name ? given.count : 0;
  return {
    sentence: count > 0 && given.at === frame ? hints[count - 1] : undefined,
    turn: given.turn,
    give: goals.some((goal) => goal.hints)
      ? () => setGiven({ goal: name, count: Math.min(count + 1, hints.length), turn: given.turn + 1, at: frame })
      : undefined,
  };
}

interface UseGoals {
  /** The goals that were reached, now or on an earlier visit. */
  readonly reached: ReadonlySet<string>;
  /** What there is to say of goals that were reached by the step on show; empty when there is nothing. */
  readonly news: string;
}

/**
 * Ticks goals as they are reached, and keeps them in the reader's progress.
 * @param done counts what the reader has done, or foreseen
 */
export function useGoals<State>(
  // oxlint-disable-next-line typescript/no-explicit-any -- the actions do not matter here
  { id, goals = [] }: Pick<Scenario<State, any>, 'id' | 'goals'>,
  frame: Frame<State>,
  done: number,
): UseGoals {
  const kept = useSyncExternalStore(watchProgress, keptGoals, () => '');
  const reached = new Set(goals.map(({ name }) => name).filter((name) => kept.split(' ').includes(`${id}/${name}`)));
  // Only what the reader does is looked at: neither where a page is opened, nor what a clock runs through.
  const [{ turn, fresh }, setNews] = useState<{ turn: number; fresh: readonly Goal<State>[] }>({ turn: 0, fresh: [] });
  if (turn !== done) {
    const open = goals.filter(({ name }) => !reached.has(name));
    const asked = goals.length > MAX_LISTED ? open.slice(0, 1) : open;
    setNews({ turn: done, fresh: asked.filter(({ isReached }) => isReached(frame)) });
  }
  useEffect(() => {
    for (const { name } of fresh)
      updateProgress((now) => markReached(now, withoutBase(window.location.pathname), `${id}/${name}`));
  }, [id, fresh]);
  return { reached, news: fresh.map(({ text }) => `Goal reached: ${text}`).join(' ') };
}

/** The goals that the reader has reached on this page, in one text. */
function keptGoals(): string {
  return pageProgress(getProgress(), withoutBase(window.location.pathname)).goals.join(' ');
}
