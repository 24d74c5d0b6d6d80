import { unpackPrioritized } from '#engine/queue/index.ts';
import { Job, Score, useStage, type JobProps, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface ScoredJobProps extends Pick<JobProps, 'name' | 'look' | 'badge' | 'tone'> {
  readonly box: Rect;
  readonly score: number;
  readonly showsRawScore?: boolean;
}

/** A job with the two parts of its score, which travel with it when it is popped. */
export function ScoredJob({ box, score, showsRawScore, tone = 'priority', ...job }: ScoredJobProps): ReactNode {
  const { isNarrow } = useStage();
  const { tier, arrival } = unpackPrioritized(score);
  return (
    <>
      <Job {...job} {...box} tone={tone} />
      <Score
        {...box}
        id={`score of ${job.name}`}
        y={box.y + box.height + 3}
        height={isNarrow ? 20 : 24}
        score={showsRawScore ? score : undefined}
        fields={[
          { name: 'priority', value: tier, tone: 'priority' },
          { name: 'arrival', value: arrival, tone: 'arrival' },
        ]}
      />
    </>
  );
}
