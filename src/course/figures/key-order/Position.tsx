import { Label, Path, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { EXPECTED, ROUTE, type KeyName, type KeyOrderState } from './scenario.ts';
import { piece, socket, TAB } from './shapes.ts';

/** The top of the script, which is the floor. */
export const FLOOR = 262;
const KEY_HEIGHT = 44;
const STEPS = ['remove job', 'read config', 'add job'];

export const labelOf = (name: KeyName): string => (name === 'alert' ? 'job hash' : name);

/** The top of the key at a position. The right key sits in its socket, and a wrong one sticks out. */
export const topOf = (given: readonly KeyName[], place: number): number =>
  FLOOR - KEY_HEIGHT - (given[place - 1] === EXPECTED[place - 1] ? 0 : TAB.depth + 4);

interface PositionProps extends KeyOrderState {
  /** The position in KEYS, from 1. */
  readonly place: number;
  /** Its middle. */
  readonly x: number;
  readonly width: number;
}

/** One position in KEYS: the key that the client sent, above the socket for the key that the script expects. */
export function Position({ given, outcome, place, x, width }: PositionProps): ReactNode {
  const { isNarrow } = useStage();
  const [name, expected, step] = [given[place - 1]!, EXPECTED[place - 1]!, STEPS[ROUTE.indexOf(place)]];
  const y = topOf(given, place);
  const hasFailed = place === outcome?.brokeAt;
  const tone = !step ? 'muted' : name === expected ? 'success' : 'lost';
  return (
    <>
      <Path
        d={socket(expected, { x, y: FLOOR }, width)}
        tone={hasFailed ? 'lost' : 'muted'}
        weight={hasFailed ? 4 : 2}
        fill="tint"
        instant
      />
      <Path
        d={piece(name, { x: x - width / 2, y, width, height: KEY_HEIGHT })}
        tone={tone}
        weight={hasFailed || place === outcome?.reading ? 4 : 1.5}
        fill="tint"
        instant
      />
      <Label x={x} y={y + (isNarrow ? 4 : 13)} anchor="middle" tone={tone}>
        {isNarrow && <div>client sent</div>}
        <b>{labelOf(name)}</b>
      </Label>
      <Label x={x} y={FLOOR + TAB.depth + 4} anchor="middle" tone={hasFailed ? 'lost' : step ? 'ink' : 'muted'}>
        <div>
          <code>KEYS[{place}]</code>
        </div>
        {isNarrow && <div>should be</div>}
        <b>{expected}</b>
        {hasFailed ? (
          <div>
            <b>✗ WRONGTYPE</b>
          </div>
        ) : (
          <div data-tone="muted">{step ?? 'not used'}</div>
        )}
      </Label>
    </>
  );
}
