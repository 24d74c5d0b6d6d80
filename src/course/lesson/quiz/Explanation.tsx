import { Prose } from '#ui/Prose.tsx';
import { code } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { isRight } from './answer.ts';
import type { Posed } from './posed.ts';
import type { Answer } from './question.ts';
import { Transcript } from '../commands/Transcript.tsx';
import type { Answered } from '../commands/typed.ts';

interface ExplanationProps {
  readonly posed: Posed;
  /** Omit it to show the answer without a verdict. */
  readonly attempt?: Answer;
}

/** Addresses the reader's mistake, if the question knows it, then states the right answer and the reason for it. */
export function Explanation({ posed: { asked, answer }, attempt }: ExplanationProps): ReactNode {
  const isCorrect = attempt && isRight(asked, attempt, answer);
  const mistake = asked.kind === 'pick' ? asked.feedback?.[attempt?.[0] ?? ''] : undefined;
  const solution =
    asked.kind === 'pick' && asked.isProse
      ? `The answer is “${answer[0]}”`
      : `The ${asked.kind === 'order' ? 'order' : 'answer'} is ${answer.map(code).join(', ')}.`;
  return (
    <p className="predict-feedback" data-correct={isCorrect}>
      {isCorrect !== undefined && <strong>{isCorrect ? 'Correct.' : 'Not quite.'} </strong>}
      {mistake && <Prose text={`${mistake} `} />}
      <span className={mistake && 'predict-solution'}>
        <Prose text={isCorrect ? asked.why : `${solution} ${asked.why}`} />
      </span>
    </p>
  );
}

/** The commands that produced the answer, folded away. */
export function Evidence({ lines }: { readonly lines: readonly Answered[] }): ReactNode {
  if (lines.length === 0) return null;
  return (
    <details>
      <summary>Show the commands</summary>
      <pre translate="no">
        <Transcript lines={lines} />
      </pre>
    </details>
  );
}
