import type { ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import type { InspectionResult } from '#engine/diagnosis/index.ts';
import { OpenInLab } from './OpenInLab.tsx';

interface NextStepsProps {
  readonly result: InspectionResult;
  readonly onTakeSnapshot: () => void;
}

/** What the input leaves open, and how to find out. */
export function NextSteps({
  result: { subjects, keys, numbers, isRecognised, code },
  onTakeSnapshot,
}: NextStepsProps): ReactNode {
  if (code && !isRecognised) return <OpenInLab source={code} />;
  const gaps = new Map(subjects.flatMap(({ notRuledOut }) => notRuledOut).map((gap) => [gap.text, gap.lesson]));
  const commands = new Map(subjects.flatMap((subject) => subject.commands).map(({ line, purpose }) => [line, purpose]));
  const hasData = keys.length + numbers.length > 0 || subjects.some(({ snapshot, system }) => snapshot ?? system);
  const needsSnapshot = !hasData || subjects.some(({ kind, snapshot }) => kind === 'bullmq' && !snapshot);
  return (
    <>
      {code && <OpenInLab source={code} />}
      {commands.size > 0 && (
        <section>
          <h3>What to run next</h3>
          <ul className="inspector-list">
            {Array.from(commands, ([line, purpose]) => (
              <li key={line}>
                <code>{line}</code>
                <p className="control-label">
                  <Prose text={purpose} />
                </p>
              </li>
            ))}
          </ul>
          <div className="inspector-row">
            <CopyText what="these commands" text={() => [...commands.keys()].join('\n')} />
          </div>
        </section>
      )}
      {(needsSnapshot || gaps.size > 0) && (
        <section className="inspector-gaps">
          <h3>{isRecognised ? 'What this input can’t rule out' : 'What to try instead'}</h3>
          {gaps.size > 0 ? (
            <ul className="inspector-list">
              {Array.from(gaps, ([text, lesson]) => (
                <li key={text}>
                  <Prose text={text} /> <a href={withBase(lesson)}>More on this</a>
                </li>
              ))}
            </ul>
          ) : isRecognised ? (
            <p>It doesn’t show whether a queue is paused, rate-limited or short of workers right now.</p>
          ) : (
            <p>
              Look up your problem in the <a href={withBase('/field-notes/')}>list of symptoms</a>, or check the queue
              itself. To run commands or a Lua script, use the <a href={withBase('/playground/')}>playground</a>.
            </p>
          )}
          {needsSnapshot && (
            <div className="inspector-row">
              <Button main onClick={onTakeSnapshot}>
                Take a snapshot
              </Button>
              <p>The command in step 1 checks a BullMQ queue’s jobs, limits and workers together.</p>
            </div>
          )}
        </section>
      )}
    </>
  );
}
