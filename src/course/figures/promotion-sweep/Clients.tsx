import { Arrow, Bar, Label, Path, Result, useStage } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import type { SweepState } from './scenario.ts';

export const CLIENTS_HEIGHT = 84;
const MAX_DRAWN = 7;
const OVERFLOW_WIDTH = 48;

const PHASES = {
  before: { tone: 'muted', caption: 'will have to wait' },
  during: { tone: 'lost', caption: 'blocked' },
  after: { tone: 'ink', caption: 'had to wait' },
} as const;

/** A head and shoulders, 26 px wide and 30 px tall. @param x its middle */
function person(x: number, top: number): string {
  return `M${x - 7},${top + 7}a7,7 0 1 0 14,0a7,7 0 1 0 -14,0M${x - 13},${top + 30}a13,13 0 0 1 26,0z`;
}

/** Redis's other clients, who queue outside it until the sweep ends. */
export function Clients({ state: { batch, blocked, held } }: { readonly state: SweepState }): ReactNode {
  const { width, height } = useStage();
  const wall = height - CLIENTS_HEIGHT;
  const phase = held ? 'during' : blocked === undefined ? 'before' : 'after';
  const { tone, caption } = PHASES[phase];
  const clients = blocked ?? batch.length;
  // Leave room for the whole queue, so that nobody moves as it grows.
  const expected = held ? batch.length : clients;
  const places = Math.min(expected, MAX_DRAWN);
  const pitch = Math.min((width - OVERFLOW_WIDTH) / MAX_DRAWN, 48);
  const left = (width - places * pitch - (expected > places ? OVERFLOW_WIDTH : 0)) / 2;
  return (
    <>
      {held && <Bar x={0} y={wall - 4} width={width} height={7} tone="lost" />}
      {range(Math.min(clients, places)).map((index) => {
        const x = left + (index + 0.5) * pitch;
        return (
          <Fragment key={index}>
            <Arrow
              from={{ x, y: wall + 19 }}
              to={{ x, y: phase === 'after' ? wall - 10 : wall + 5 }}
              tone={tone}
              weight={2}
            />
            <Path d={person(x, wall + 23)} tone={tone} fill={phase === 'before' ? 'tint' : 'solid'} />
          </Fragment>
        );
      })}
      {clients > places && (
        <Label x={left + places * pitch + 2} y={wall + 32} tone={tone} strong>
          +{clients - places}
        </Label>
      )}
      <Result x={width / 2} y={height - 27} anchor="middle" tone={held ? tone : 'ink'} caption={caption} inline>
        {count(clients, 'client')}
      </Result>
    </>
  );
}
