import { useEffect, useRef, type ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { formatUtc } from '#engine/diagnosis/index.ts';
import { ElementList } from './ElementList.tsx';
import { Findings, Severity } from './Findings.tsx';
import { NextSteps } from './NextSteps.tsx';
import { OpenInPlayground } from './OpenInPlayground.tsx';
import './result.css';
import { ScoreReadings } from './ScoreReadings.tsx';
import { SharePanel } from './SharePanel.tsx';
import type { PageInput } from './use-input.ts';
import type { InspectionState } from './use-inspection.ts';

interface ResultProps extends InspectionState {
  readonly input: PageInput;
  readonly onTakeSnapshot: () => void;
}

/** The headline stays mounted while it is empty, so that screen readers announce each answer. */
export function Result({ input, result, failure, view, setView, onTakeSnapshot }: ResultProps): ReactNode {
  const headline = useRef<HTMLParagraphElement>(null);
  const hasFailed = failure !== undefined;
  const isSettled = result !== undefined || hasFailed;
  const lead = result?.error ? undefined : result?.subjects[0]?.diagnoses[0];
  const recognised = result?.isRecognised ? { ...input, readAs: view.readAs } : undefined;

  useEffect(() => {
    if (isSettled && input.source !== 'typed' && input.source !== 'restored')
      headline.current!.scrollIntoView({ block: 'nearest' });
  }, [input, isSettled]);

  return (
    <div className={isSettled ? 'inspector-card inspector-result' : undefined}>
      <div className="inspector-verdict" data-severity={lead?.severity}>
        {isSettled && <h2 className="visually-hidden">Diagnosis</h2>}
        {lead && <Severity level={lead.severity} />}
        <p role="status" className="inspector-headline" ref={headline}>
          {hasFailed ? 'The inspector could not read this input.' : result && <Prose text={result.headline} />}
        </p>
        {result?.isRecognised && (result.hasClock || result.keys.length > 0) && (
          <p className="control-label">
            As of {formatUtc(result.now)?.replace(/T(.*)\..*/, ' $1 UTC')},{' '}
            {result.hasClock ? 'the time in the paste' : 'when it was pasted'}
          </p>
        )}
        {lead?.caveat && (
          <p className="inspector-caveat">
            <Prose text={lead.caveat} />
          </p>
        )}
        {result && input.source === 'link' && (
          <p className="inspector-caveat">
            This data came from a shared link, so ids and names such as <code>queue-1</code> may be aliases, and unusual
            scores may be rounded. Use the real names in any command.
          </p>
        )}
      </div>
      {!isSettled && input.text.trim() !== '' && <p className="inspector-busy">Reading the input…</p>}
      {hasFailed && (
        <div className="inspector-row">
          <p role="alert" className="figure-note">
            Your text is unchanged. The error was: {failure}
          </p>
          <Button onClick={() => setView({ ...view })}>Try again</Button>
        </div>
      )}
      {result && (
        <>
          <Findings result={result} />
          <ScoreReadings result={result} />
          {result.problems.length > 0 && (
            <section>
              <h3>Notes on the input</h3>
              <ul className="inspector-list">
                {result.problems.map(({ line, message }) => (
                  <li key={`${line} ${message}`}>
                    Line {line}: {message}
                  </li>
                ))}
              </ul>
            </section>
          )}
          <NextSteps result={result} onTakeSnapshot={onTakeSnapshot} />
          <ElementList result={result} view={view} setView={setView} />
          {recognised && <OpenInPlayground key={view.readAs} input={recognised} />}
        </>
      )}
      <SharePanel input={recognised} />
    </div>
  );
}
