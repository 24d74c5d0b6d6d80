import type { ReactNode } from 'react';
import { Prose } from '../../Prose.tsx';
import { relativeX, useStage } from '../stage-context.ts';
import type { Tone } from '../tone.ts';
import type { Point } from '../types.ts';
import { useEntrance, useIsUnderway, useLanded } from './use-landed.ts';

export interface Outcome {
  /** A few words, which are the largest text in the drawing. Backticks mark a job's name. */
  readonly text: string;
  readonly caption?: string | undefined;
  readonly tone: Tone;
}

interface VerdictProps extends Point, Outcome {
  /** Which part of the text is at `x`. Its top is at `y`. */
  readonly anchor: 'start' | 'middle' | 'end';
}

/** The outcome of an event. It appears, or changes, only when the jobs have landed; screen readers do not wait. */
export function Verdict({ x, y, anchor, ...outcome }: VerdictProps): ReactNode {
  const stage = useStage();
  const entrance = useEntrance();
  const isEarly = useIsUnderway(entrance);
  const { text, caption, tone } = useLanded(outcome, `${outcome.text} ${outcome.caption}`);
  return (
    <>
      {!isEarly && (
        <p
          className={entrance ? 'verdict is-new' : 'verdict'}
          data-anchor={anchor}
          data-tone={tone}
          style={{ left: relativeX(x, stage), top: y }}
          aria-hidden="true"
        >
          <b>
            <Prose text={text} />
          </b>{' '}
          {caption}
        </p>
      )}
      <p className="visually-hidden">
        {outcome.text.replaceAll('`', '')} {outcome.caption}
      </p>
    </>
  );
}
