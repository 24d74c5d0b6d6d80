import type { CSSProperties, ReactNode } from 'react';
import { offsetX, useStage } from '../../stage-context.ts';
import type { Callout } from './callout.ts';

/** A job's name and score. Render it inside the job, so that the two move together. */
export function ScoreCallout({ job, x, y, width, height, isLabel }: Callout): ReactNode {
  const style = { '--x': offsetX(x, useStage()), '--y': `${Math.round(y)}px`, width: Math.ceil(width), height };
  return (
    <span className="score-callout" style={style as CSSProperties} aria-hidden="true">
      <span>
        <b>{job.member}</b>
        {isLabel ? <> {job.detail}</> : ':'} {isLabel && <br />}
        <span data-tone="due">score {job.score}</span>
      </span>
    </span>
  );
}
