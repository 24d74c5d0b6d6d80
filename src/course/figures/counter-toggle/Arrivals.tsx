import { Ghost, Tether, Trace, useLanded } from '#ui/drawing/cast/index.ts';
import { Label, type Tone } from '#ui/drawing/index.ts';
import { topOf, type LineGeometry } from '#ui/drawing/scenes/line/index.ts';
import { ordinal } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';

/** The order in which the jobs were added, with an arrow to where each is now. The oldest job's arrow is the bold one. */
export function Arrivals({
  measures,
  spots,
  arrivals,
  isSettled,
  isRefilled,
}: LineGeometry & { readonly isSettled: boolean; readonly isRefilled: boolean }): ReactNode {
  const queued = spots.filter(({ zone }) => zone === 'set');
  const isOvertaken = queued[0]?.member !== arrivals[0]!.member;
  const tone = useLanded<Tone>(queued.length > 0 && isOvertaken ? 'lost' : isSettled ? 'success' : 'muted');
  return (
    <div aria-hidden="true">
      <Label x={measures.worker.x} y={measures.arrivalsY - measures.jobScale * 27 - 9} anchor="middle" strong>
        Added
        <br />
        {isRefilled && 'again'}
      </Label>
      {arrivals.map((start, index) => {
        const spot = queued.find(({ member }) => member === start.member);
        return (
          spot && (
            <Fragment key={start.member}>
              <Trace>
                <Label x={start.x + (start.look.nudge ?? 0)} y={topOf(start, measures) - 1} anchor="middle" strong>
                  {start.look.label}
                </Label>
                <Ghost x={start.x} y={start.y} scale={start.look.scale}>
                  {ordinal(index + 1)}
                </Ghost>
              </Trace>
              <Tether
                from={{ x: start.x, y: start.y + 2 }}
                to={{ x: spot.x, y: topOf(spot, measures) - 4 }}
                {...(index === 0 && { tone, weight: 3.5 })}
              />
            </Fragment>
          )
        );
      })}
    </div>
  );
}
