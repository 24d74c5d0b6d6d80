import type { Frame } from '#engine/replay/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineFigure, type Advice, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import type { CutState } from './outcome.ts';
import { cutLink, damageOf, hasEnded, type CutActions } from './scenario.ts';

function Actions({ act, frame }: PartProps<CutState, CutActions>): ReactNode {
  const { setup } = frame.state.settings;
  // Each ending replays the outage from its start, so a second one would seem to undo the first.
  const hasEnding = hasEnded(frame);
  return (
    <>
      <Button main disabled={hasEnding} onClick={() => act('end', 'failover')}>
        Fail over
      </Button>
      <Button disabled={hasEnding || setup === 'healthy'} onClick={() => act('end', 'reconnect')}>
        Reconnect
      </Button>
    </>
  );
}

function suggestRemedy(frame: Frame<CutState>): Advice | undefined {
  const { isLost, isRepeated } = damageOf(frame.state);
  if (!hasEnded(frame) || !(isLost || isRepeated)) return undefined;
  const text = isRepeated ? 'Use an idempotency key.' : 'Add lost jobs again.';
  return { text, href: '/production/connections/#survive-a-failover' };
}

export default defineFigure(cutLink, {
  title: 'Broken links and failover',
  description:
    'A producer, a worker and a replica each have a link to the primary Redis server. While links are cut, a payment becomes due and an email is added. Each server shows which jobs it thinks are done, and two lines beside the customer say how often they have been charged and whether their email was sent.',
  prompt: 'Watch a failover, or choose which links to cut.',
  advice: suggestRemedy,
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  startAgain: (frame) => hasEnded(frame) && ['again'],
  Actions,
});
