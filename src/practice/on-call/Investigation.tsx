import { useCallback, useMemo, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { formatDay, formatTime } from '#lib/time.ts';
import { incidentState, isDiagnosed, markDiagnosed, ON_CALL_PATH } from '#progress/incidents.ts';
import { getProgress, updateProgress, watchProgress } from '#progress/progress-store.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { Prose } from '#ui/Prose.tsx';
import { useNextStop } from '#ui/use-next-stop.ts';
import { listDrafts } from '#workbench/drafts/store.ts';
import type { Verdict } from '#practice/exercises/check.ts';
import { ExercisePanel } from '#practice/exercises/ExercisePanel.tsx';
import { ExactRules } from '#practice/exercises/Rules.tsx';
import { Debrief } from './Debrief.tsx';
import { Diagnosis } from './Diagnosis.tsx';
import { Examiner } from './examiner/Examiner.tsx';
import { explainFailure } from './failure/explain-failure.ts';
import { describeRestarts, toExercise, type Incident } from './incident.ts';
import { Logs } from './Logs.tsx';
import type { Scene } from './scene.ts';
import { Step } from './Step.tsx';

interface InvestigationProps {
  readonly name: string;
  readonly incident: Incident;
  readonly scene: Scene;
}

/** The five steps of an opened incident. The code stays hidden until the cause is known. */
export function Investigation({ name, incident, scene }: InvestigationProps): ReactNode {
  const exercise = useMemo(() => toExercise(incident), [incident]);
  const explain = useCallback((verdict: Verdict) => explainFailure(incident, verdict), [incident]);
  const state = useSyncExternalStore(watchProgress, () => incidentState(getProgress(), name));
  const hasNamedCause = useSyncExternalStore(watchProgress, () => isDiagnosed(getProgress(), name));
  const next = useNextStop(`${ON_CALL_PATH}#${name}`);
  // A reader who has edited the code has already seen the cause.
  const [isRevealed, setRevealed] = useState(() => listDrafts(`exercise/${name}`).length > 0);
  const [wantsDebrief, setWantsDebrief] = useState(false);
  const causeBox = useRef<HTMLDivElement>(null);
  const debriefHeading = useRef<HTMLHeadingElement>(null);
  const isCauseKnown = isRevealed || state !== 'open';
  const hasDebrief = wantsDebrief || state === 'solved';

  /** The form is about to be replaced, so it cannot keep the focus. */
  function showCause(change: () => void): void {
    flushSync(change);
    causeBox.current?.focus();
  }
  function showDebrief(): void {
    flushSync(() => setWantsDebrief(true));
    debriefHeading.current?.focus({ preventScroll: true });
    debriefHeading.current?.scrollIntoView();
  }

  return (
    <>
      <Step number={1} title="Read the logs">
        <p>
          It is now {formatTime(scene.now, 'minute')} UTC on {formatDay(scene.now)}. All times in the logs and the keys
          are in UTC.
        </p>
        <Logs logs={scene.logs} />
      </Step>
      <Step number={2} title="Examine the keys">
        <p>
          This is a read-only copy of the keys as they are now. Choose something to look at, or type your own commands.
          Scores and timestamps are decoded for you.
        </p>
        <Examiner scene={scene} />
      </Step>
      <Step number={3} title="Name the cause">
        {isCauseKnown ? (
          <div className="incident-cause" ref={causeBox} tabIndex={-1} data-named={hasNamedCause || undefined}>
            <p>
              <strong>{hasNamedCause ? '✓ Diagnosed.' : 'The cause:'}</strong> {incident.cause}
            </p>
            <p>
              <Prose text={exercise.symptom} />
            </p>
          </div>
        ) : (
          <Diagnosis
            incident={incident}
            onDiagnose={() => showCause(() => updateProgress((progress) => markDiagnosed(progress, name)))}
            onReveal={() => showCause(() => setRevealed(true))}
          />
        )}
      </Step>
      <Step number={4} title="Fix the code" isAhead={!isCauseKnown}>
        {isCauseKnown ? (
          <>
            <p>
              <strong>Your goal:</strong> <Prose text={incident.exercise.goal} /> Your file replaces the broken one at{' '}
              {formatTime(scene.now, 'minute')}, on the Redis that you have just examined.
            </p>
            <ExactRules rules={[...incident.rules, describeRestarts(incident)]} />
            <ExercisePanel name={name} exercise={exercise} explain={explain} canOpenFile />
            {/* It sticks to the window once solved, because the run's timeline comes between the verdict and the debrief. */}
            <div className="incident-onward" data-solved={state === 'solved' || undefined}>
              {state === 'solved' && <strong>✓ Incident solved</strong>}
              <Button main={state === 'solved'} onClick={showDebrief}>
                {state === 'solved' ? 'Read the debrief' : 'Skip to the debrief'}
              </Button>
            </div>
          </>
        ) : (
          <p>The code appears once you know the cause.</p>
        )}
      </Step>
      <Step number={5} title="Debrief" isAhead={!hasDebrief} headingRef={debriefHeading}>
        {hasDebrief ? (
          <Debrief {...{ incident, scene, next }} />
        ) : (
          <p>
            After the fix, you’ll see which commands settle the cause.{' '}
            {next && <a href={next.href}>Skip this incident</a>}
          </p>
        )}
      </Step>
    </>
  );
}
