import { Trace } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, useStage } from '#ui/drawing/index.ts';
import type { PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { ReactNode } from 'react';
import './trapdoor.css';

interface TrapdoorProps {
  readonly measures: PromotionMeasures;
  readonly isOpen: boolean;
}

/** The only way out of the delayed set, which slides open when the worker calls Redis. */
export function Trapdoor({ measures: { underside, set }, isOpen }: TrapdoorProps): ReactNode {
  const { width } = useStage();
  const { worker, jobHeight } = set;
  const [top, bottom] = [underside + 16, worker.top - jobHeight - 4];
  return (
    <>
      <div className={isOpen ? 'trapdoor is-open' : 'trapdoor'} style={{ top: underside }} />
      {isOpen ? (
        <>
          <Arrow from={{ x: worker.x, y: bottom }} to={{ x: worker.x, y: top }} tone="ink" weight={2.2} />
          <Label x={worker.x} y={(top + bottom) / 2 - 5} anchor="middle" tone="ink" backdrop strong>
            sweep
          </Label>
        </>
      ) : (
        <Trace>
          <Label x={width / 2} y={top + 2} anchor="middle" tone="ink">
            <b>No sweep</b> while the worker is busy
          </Label>
        </Trace>
      )}
    </>
  );
}
