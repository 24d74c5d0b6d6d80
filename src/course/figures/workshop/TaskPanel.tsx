import { withoutBase } from '#lib/base-path.ts';
import { markRead } from '#progress/progress.ts';
import { updateProgress } from '#progress/progress-store.ts';
import { Button } from '#ui/controls/index.ts';
import type { TasksProps } from '#ui/figure/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { useEffect, useState, type ReactNode } from 'react';
import { GOALS } from './goals.ts';
import { startingState } from './solutions.ts';
import type { WorkshopState } from './queue.ts';
import { useSavedSession } from './use-saved-session.ts';

const MAIN = GOALS.filter(({ isExtra }) => !isExtra);
const BONUS = GOALS.filter(({ isExtra }) => isExtra);

const HINT_BUTTON = ['Hint', 'Solution', 'Hide hint'];

const ENDINGS = {
  main: {
    heading: 'Workshop complete',
    text: 'Every email went out, and Bob is back in his account.',
    note: 'You kept the queue running. Now find four ways to break it.',
  },
  bonus: {
    heading: 'Bonus round complete',
    text: 'You reproduced all four incidents.',
    note: 'Next time a schedule misbehaves, compare `repeat` with `delayed`.',
  },
};

function headingOf(task: (typeof GOALS)[number]): string {
  const round = task.isExtra ? BONUS : MAIN;
  return `${task.isExtra ? 'Bonus' : 'Task'} ${round.indexOf(task) + 1} of ${round.length}`;
}

/** The current task with its hints, what the last one showed, or the ending of a round. */
export function TaskPanel({
  frame,
  challenges,
  open,
  restart,
  privateLink,
  onShow,
}: TasksProps<WorkshopState>): ReactNode {
  const { all, current, needsReset, isInherited, justCompleted, isLanding } = challenges;
  const isReady = useSavedSession({ open, privateLink }, startingState(current));
  const [hasStartedBonus, setStartedBonus] = useState(false);
  const [hint, setHint] = useState({ task: '', index: 0 });
  const [dismissed, setDismissed] = useState<string>();

  const isBetweenRounds = current === BONUS[0]!.name && !hasStartedBonus;
  const task = isBetweenRounds ? undefined : GOALS.find(({ name }) => name === current);
  const round = isBetweenRounds || (task && !task.isExtra) ? MAIN : BONUS;
  const completed = MAIN.findIndex(({ name }) => name === justCompleted);
  // The next task waits until the reader has read it and moved on.
  const takeaway = task && dismissed !== justCompleted ? MAIN[completed]?.takeaway : undefined;
  const hints = task?.hints ?? [];
  const hintIndex = hint.task === task?.name ? hint.index : -1;
  const { heading, text, note } = takeaway
    ? { heading: `Task ${completed + 1} complete`, text: takeaway, note: undefined }
    : task
      ? { heading: headingOf(task), text: task.text, note: hints[hintIndex] }
      : ENDINGS[isBetweenRounds ? 'main' : 'bonus'];
  // A task stays on screen until the job that completes it has landed.
  const held = isLanding && dismissed !== justCompleted ? GOALS.find(({ name }) => name === justCompleted) : undefined;
  const cause = task && (isInherited ? 'This queue came from a link in which the task is already done.' : task.mishap);
  const mishap = isReady && needsReset && !takeaway && !held ? cause : undefined;

  const shown = takeaway ? justCompleted : task?.name;
  useEffect(() => onShow(shown), [shown, onShow]);

  const isFinished = !MAIN.some(({ name }) => name === current);
  useEffect(() => {
    // The tasks are this lesson, so finishing them counts as reading it.
    if (isFinished) updateProgress((progress) => markRead(progress, withoutBase(location.pathname)));
  }, [isFinished]);

  function restartTask(): void {
    if (isBetweenRounds) setStartedBonus(true);
    restart(startingState(current));
  }

  return (
    <div className="workshop-header">
      <div
        className="workshop-task"
        data-landing={held && true}
        data-complete={(!held && (!task || Boolean(takeaway))) || undefined}
        data-failed={mishap && true}
      >
        <div className="workshop-progress">
          <b className={held && 'visually-hidden'}>{heading}</b>
          {held && <b aria-hidden="true">{headingOf(held)}</b>}
          <ol aria-hidden="true">
            {all.map(({ name, isReached }) => (
              <li
                key={name}
                data-goal={name}
                data-reached={isReached || undefined}
                data-next={name === task?.name || undefined}
                data-held={name === held?.name || undefined}
                hidden={!round.some((goal) => goal.name === name)}
              />
            ))}
          </ol>
        </div>
        {held && (
          <p className="workshop-brief card-prompt" aria-hidden="true">
            <Prose text={held.text} />
          </p>
        )}
        <div className="workshop-brief" role="status">
          <p className="card-prompt" key={text}>
            <Prose text={text} />
          </p>
          {mishap && (
            <p data-tone="lost">
              <Prose
                text={`${typeof mishap === 'string' ? mishap : mishap(frame)} Press “Restart task” to try again.`}
              />
            </p>
          )}
          {note && (
            <p key={note}>
              <Prose text={note} />
            </p>
          )}
        </div>
        <div className="workshop-help">
          {task && (
            <Button
              data-early-press
              onClick={() =>
                takeaway
                  ? setDismissed(justCompleted)
                  : setHint({ task: task.name, index: hintIndex + 1 < hints.length ? hintIndex + 1 : -1 })
              }
            >
              {takeaway ? 'Next task' : HINT_BUTTON[hintIndex + 1]}
            </Button>
          )}
          <Button onClick={restartTask}>
            {task ? 'Restart task' : isBetweenRounds ? 'Start the bonus round' : 'Clear the queue'}
          </Button>
        </div>
      </div>
    </div>
  );
}
