import { useEffect, useRef, useState, type ReactNode } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import { fetchCode } from '#ui/fetch-code.ts';
import { Prose } from '#ui/Prose.tsx';
import { RULES, type CheckRequest, type Report } from '#engine/checker/index.ts';
import { BrokenRules } from '#practice/exercises/Rules.tsx';
import type { LineMark } from '#workbench/editor/code-view.ts';
import { loadStyles } from '#workbench/load-styles.ts';
import type { Run } from '#workbench/sandbox/use-run.ts';
import { StaleNote } from '#workbench/StaleNote.tsx';
import { Badge, CheckList } from './CheckList.tsx';
import { describeOrders } from './describe-coverage.ts';
import { Onward } from './Onward.tsx';
import replayStyles from './replay/replay.css?url';
import { STEPS } from './steps/index.ts';
import { ENDING } from './use-steps.ts';

export type CheckRun = Run<CheckRequest, Report>;

interface VerdictProps {
  readonly run: CheckRun;
  /** Whether the file has changed since it was checked. */
  readonly isStale: boolean;
  /** Called with the line that playback has reached, and with undefined at its end. */
  readonly onMark: (mark: LineMark | undefined) => void;
  readonly onNext: (step: number) => void;
  /** The reader's queue at work. A failure's diagram comes before it, because that is the explanation. */
  readonly children: ReactNode;
}

type PlayerCode = typeof import('./replay/Replay.tsx');

export async function loadPlayer(): Promise<PlayerCode> {
  const [code] = await Promise.all([import('./replay/Replay.tsx'), loadStyles(replayStyles)]);
  return code;
}

/** The outcome of a check. The code that draws a run is fetched on demand. */
export function Verdict({ run, isStale, onMark, onNext, children }: VerdictProps): ReactNode {
  const { state, input, result } = run;
  const status = useRef<HTMLDivElement>(null);
  const [player, setPlayer] = useState<PlayerCode>();
  const [watched, setWatched] = useState<Report>();
  useEffect(() => {
    if (run.hasConnected) void fetchCode(status.current, loadPlayer, setPlayer);
  }, [run.hasConnected]);
  // The result may be off screen, below the editor or a long task.
  useEffect(() => {
    if (state !== 'idle') status.current?.scrollIntoView({ block: 'nearest' });
  }, [state]);

  const isWatchingFix = result !== undefined && watched === result;
  const trace = isWatchingFix ? result.fixed : result?.failure?.trace;
  return (
    <section className="build-card" aria-label="Result">
      <div ref={status} className="build-status" role="status">
        {isStale && <StaleNote button="Check" hasFailure={result !== undefined} />}
        {(!isStale || result) && <Status run={run} isStale={isStale} />}
      </div>
      {result && !result.failure && (
        <div className="build-actions">
          <Onward after={result.stepsPassed} label="Next" main onSelect={onNext} />
          {result.stepsPassed === STEPS.length && <Button onClick={() => onNext(ENDING)}>See what you built</Button>}
          {result.fixed && (
            <Button aria-expanded={isWatchingFix} onClick={() => setWatched(isWatchingFix ? undefined : result)}>
              Replay the failure that you fixed
            </Button>
          )}
        </div>
      )}
      {player && trace && (
        <player.Replay
          key={String(isWatchingFix)}
          trace={trace}
          source={input!.file.source}
          isFixed={isWatchingFix}
          onMark={onMark}
        />
      )}
      {children}
      {result && !isStale && <CheckList checks={result.checks} />}
    </section>
  );
}

function Status({ run, isStale }: Pick<VerdictProps, 'run' | 'isStale'>): ReactNode {
  const { state, input, progress, errors, result } = run;
  if (state === 'running') return <p>Checking step {Math.max(progress, 1)}…</p>;
  if (errors[0]) return <Headline passed={false} text={errors[0].message} />;
  if (!result) return <p>{input ? 'Stopped.' : 'Press Check, and we will try to break your queue.'}</p>;
  const { failure, stepsPassed, checks } = result;
  if (failure) {
    const { step, message, explanation, rules = [], mark, trace, replay } = failure;
    const part = checks.at(-1)?.part;
    const place = part
      ? `Step ${step}, part ${part} of 3`
      : `Step ${step}${step < input!.lastStep ? ` (${STEPS[step - 1]?.label}) fails` : ''}`;
    return (
      <>
        {!isStale && part && part > 1 && (
          <Headline passed text={part === 2 ? 'Part 1 passes.' : 'Parts 1 and 2 pass.'} />
        )}
        <Headline passed={false} text={part ? `Part ${part}: ${message}` : message} />
        {explanation && (
          <p>
            <Prose text={explanation} />
          </p>
        )}
        <p className="build-context">
          <Prose text={replay ? `${place}. Test case: ${replay.scenario}.` : `${place}.`} />
          {mark && !trace && ` See line ${mark.line}.`}
        </p>
        <BrokenRules rules={rules.map((name) => RULES[name])} />
      </>
    );
  }
  const scenarios = checks.flatMap((check) => check.scenarios);
  const orders = describeOrders(scenarios);
  const isComplete = scenarios.every((scenario) => scenario.isComplete);
  const steps = stepsPassed === STEPS.length ? `All ${STEPS.length} steps pass` : `Step ${stepsPassed} passes`;
  return (
    <>
      <Headline passed text={isComplete ? `${steps}.` : `${steps}, as far as we could search.`} />
      <p className="build-context">
        We tried {scenarios.length} cases
        {orders &&
          `. In the races${STEPS.slice(0, stepsPassed).some(({ hasCrashes }) => hasCrashes) ? ' and crashes' : ''}, we covered ${orders}`}
        .
        {!isComplete &&
          ' We leave out some orders when a worker retries, sleeps, uses random values or sends many commands.'}
      </p>
      <p>
        <b>In our solution: </b>
        <Prose text={STEPS[stepsPassed - 1]?.explanation ?? ''} />
      </p>
    </>
  );
}

function Headline({ passed, text }: { readonly passed: boolean; readonly text: string }): ReactNode {
  return (
    <p className="build-headline">
      <Badge passed={passed} />
      <span>
        <Prose text={text} />
      </span>
    </p>
  );
}
