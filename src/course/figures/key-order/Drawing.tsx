import { MAIL } from '#engine/queue/index.ts';
import {
  Ghost,
  Ground,
  Job,
  JOB_SIZE,
  Machine,
  over,
  toPath,
  Trace,
  Trail,
  useLanded,
  Verdict,
} from '#ui/drawing/cast/index.ts';
import type { JobState, Outcome } from '#ui/drawing/cast/index.ts';
import { KeyList, Label, Path, type Point } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { FLOOR, labelOf, Position, topOf } from './Position.tsx';
import { EXPECTED, fullName, jobsIn, ROUTE, shortName, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

const [SOURCE, CHECK, TARGET] = ROUTE as [number, number, number];
/** Where the job's feet are while it is in none of the keys that are drawn. */
const AIR = 146;
/** The height of the arrow that it follows. */
const TRACK = AIR - 38;
const MARGIN = 6;
/** The width from which the positions that the script doesn't use are drawn too. */
const ROOMY = 640;

function summarise({ given, outcome }: KeyOrderState): Outcome {
  if (outcome?.reply === undefined)
    return { text: 'Matched by position', caption: 'The script never checks the names', tone: 'ink' };
  const { reply, holder, brokeAt } = outcome;
  const blame = (text: string, place: number): Outcome => ({
    text,
    caption: `KEYS[${place}] was ${labelOf(given[place - 1]!)}, not ${EXPECTED[place - 1]}`,
    tone: 'lost',
  });
  if (brokeAt) return blame(holder ? 'Script failed' : 'Job lost', brokeAt);
  if (reply !== 0) return blame('Job not found', SOURCE);
  if (holder !== MAIL.prioritized) return blame('Job lost, with no error', TARGET);
  return { text: 'Promoted', caption: `KEYS[${TARGET}] was prioritized`, tone: 'success' };
}

function faceOf({ outcome }: KeyOrderState): JobState {
  if (!outcome || outcome.holder === MAIL.delayed) return outcome?.reply === undefined ? 'waiting' : 'kept';
  if (outcome.holder === MAIL.prioritized) return 'ready';
  return outcome.holder || outcome.brokeAt ? 'lost' : 'waiting';
}

/**
 * The client's keys stand in a row on the script's sockets. The script lifts the job off the first key and carries it
 * towards the fifth, whichever that is. The fourth doesn't fit, so the script stops there and leaves the job in no key.
 */
export function Drawing({ frame, width, height, isNarrow }: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { state } = frame;
  const { given, outcome } = state;
  const landed = useLanded(outcome, `${outcome?.reading} ${outcome?.brokeAt}`);

  const places = width >= ROOMY ? range(SOURCE, TARGET + 1) : ROUTE;
  const [left, skipped] = [isNarrow ? MARGIN : 124, width >= ROOMY ? 0 : 16];
  const pitch = (width - left - skipped - MARGIN) / places.length;
  const xOf = (place: number): number => left + (places.indexOf(place) + 0.5) * pitch + (place > SOURCE ? skipped : 0);
  const on = (place: number, lift = 0): Point => ({ x: xOf(place), y: topOf(given, place) - lift });

  const holder = outcome ? outcome.holder : MAIL.delayed;
  const home = places.find((place) => fullName(given[place - 1]!) === holder);
  const hasLeft = holder !== MAIL.delayed;
  const inAir = { x: outcome?.reading === SOURCE && hasLeft ? (xOf(SOURCE) + xOf(CHECK)) / 2 : xOf(CHECK), y: AIR };
  const start = on(SOURCE, JOB_SIZE.height + (hasLeft ? 4 : 22));
  const end = on(TARGET, home === TARGET ? JOB_SIZE.height + 22 : 6);
  const isStranded = !holder && landed?.brokeAt !== undefined;

  return (
    <>
      <Ground y={FLOOR} />
      <div aria-hidden="true">
        {!isNarrow && (
          <>
            <Machine kind="producer" x={left / 2} y={FLOOR - 44} mood={landed?.brokeAt ? 'worried' : 'awake'} />
            <Label x={left / 2} y={FLOOR - 31} anchor="middle" tone="ink" strong>
              Client sends
            </Label>
            <Label x={left / 2} y={FLOOR + 43} anchor="middle" tone="ink" strong>
              Script expects
            </Label>
          </>
        )}
        {places.map((place) => (
          <Position key={place} given={given} outcome={landed} place={place} x={xOf(place)} width={pitch - 8} />
        ))}
        {skipped > 0 && (
          <Label x={left + pitch + skipped / 2} y={FLOOR - 31} anchor="middle">
            …
          </Label>
        )}
        <Label x={width - 2 * MARGIN} y={height - 20} anchor="end">
          {places.length} of the script’s {given.length} keys
        </Label>
      </div>
      {(hasLeft || home === SOURCE) && <Trail points={over(TRACK)(start, end)} dashed={home !== TARGET} />}
      {isStranded && <Path d={toPath(over(TRACK)(start, { ...inAir, y: TRACK }))} tone="lost" weight={3} instant />}
      {hasLeft && (
        <Trace>
          <Ghost {...on(SOURCE)} />
        </Trace>
      )}
      <Job
        name="alert"
        {...(home ? on(home) : inAir)}
        scale={1}
        state={faceOf(state)}
        move={{ route: over(AIR), ms: 750 }}
      />
      {!home && (holder || isStranded) && (
        <Label x={inAir.x} y={AIR + 3} anchor="middle" tone={holder ? 'muted' : 'lost'} strong>
          {holder ? `in ${shortName(holder)}, which is not drawn` : 'removed, never added'}
        </Label>
      )}
      <KeyList name="KEYS" members={given.map(fullName)} describe={(_, index) => `read as ${EXPECTED[index]}`} />
      {given.map((name) => {
        const members = jobsIn(frame, name);
        return members.length > 0 && <KeyList key={name} name={fullName(name)} members={members} />;
      })}
      <Verdict x={width / 2} y={12} anchor="middle" {...summarise(state)} />
    </>
  );
}
