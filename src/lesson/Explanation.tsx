import { Prose } from '#ui/Prose.tsx';
import { code } from '#ui/words.ts';
import type { ReactNode } from 'react';
import type { Posed } from './posed.ts';
import { Transcript } from './Transcript.tsx';
import type { Answered } from './typed.ts';

interface ExplanationProps {
  readonly posed: Posed;
  /** Omit it to show the answer without a verdict. */
  readonly isCorrect?: boolean;
}

/** States the right answer and the reason for it. */
export function Explanation({ posed: { asked, answer }, isCorrect }: ExplanationProps): ReactNode {
  const solution = `The ${asked.kind === 'order' ? 'order' : 'answer'} is ${answer.map(code).join(', ')}.`;
  return (
    <p className="predict-feedback" data-correct={isCorrect}>
      {isCorrect !== undefined && <strong>{isCorrect ? 'Correct.' : 'Not quite.'} </strong>}
      <Prose text={isCorrect ? asked.why : `${solution} ${asked.why}`} />
    </p>
  );
}

/** The commands that produced the answer, folded away. */
export function Evidence({ lines }: { readonly lines: readonly Answered[] }): ReactNode {
  return (
    <details>
      <summary>Show the commands</summary>
      <pre translate="no">
        <Transcript lines={lines} />
      </pre>
    </details>
  );
}
