import { Trace, useLanded } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, useStage } from '#ui/drawing/index.ts';
import { edgeMargin } from '#ui/drawing/layout.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { ReactNode } from 'react';
import type { SweepState } from './scenario.ts';
import './trapdoor.css';

interface TrapdoorProps extends Pick<SweepState, 'worker' | 'finished'> {
  readonly measures: PromotionMeasures;
}

/** The only way out of the delayed set. It is open only for as long as the worker's call to Redis lasts. */
export function Trapdoor({ measures: { underside, set }, worker, finished }: TrapdoorProps): ReactNode {
  const { width } = useStage();
  const isOpen = useLanded(worker === 'calling') || worker === 'calling';
  const { x } = set.worker;
  const [top, bottom] = [underside + 16, set.worker.top - 6];
  return (
    <div aria-hidden="true">
      <div className={isOpen ? 'trapdoor is-open' : 'trapdoor'} style={{ top: underside }} />
      {worker === 'busy' && finished ? (
        <Trace isOnRoute>
          <Label x={edgeMargin(width) + 2} y={top + 2} tone="success" backdrop>
            <b>✓ {finished}</b> done
          </Label>
        </Trace>
      ) : worker === 'busy' || worker === 'finishing' ? (
        <Trace>
          <Label x={width / 2} y={top + 2} anchor="middle" tone="ink">
            <b>No sweep</b> while the worker is busy
          </Label>
        </Trace>
      ) : (
        <>
          <Arrow
            from={{ x, y: bottom }}
            to={{ x, y: top }}
            tone={isOpen ? 'ink' : 'muted'}
            weight={2.6}
            dashed={!isOpen}
          />
          <Label x={x} y={(top + bottom) / 2 - 14} anchor="middle" tone="ink" backdrop strong>
            {isOpen ? 'calls' : 'call'}
            <br />
            {isOpen ? 'Redis' : 'ended'}
          </Label>
        </>
      )}
    </div>
  );
}
