import { MAIL } from '#engine/queue/index.ts';
import { Arrow, centred, Dot, Job, KeyList, Label, Line, Path, Result } from '#ui/drawing/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { EXPECTED, fullName, jobsIn, ROUTE, shortName } from './scenario.ts';
import type { KeyOrderActions, KeyOrderState, Outcome } from './scenario.ts';
import { edgeTo, piece, TAB } from './shapes.ts';

const ROW = { top: 24, pitch: 55, height: 50 };
/** The positions after the one that the job is added to share a short row. */
const SOCKETS = EXPECTED.slice(0, ROUTE.at(-1));
const REST_Y = ROW.top + SOCKETS.length * ROW.pitch + 8;
const BOTTOM = REST_Y + 14;
const STEPS = ['remove job', 'check', 'add job'];
const TAKEN = { tone: 'ink', weight: 3 } as const;

const rowY = (place: number): number => Math.min(ROW.top + (place - 1) * ROW.pitch + ROW.height / 2, REST_Y);

function summarise({ reply, holder, brokeAt }: Outcome): readonly [text: string, caption: string, tone: Tone] {
  if (brokeAt) return [holder ? 'Script failed' : 'Job lost', `WRONGTYPE at KEYS[${brokeAt}]`, 'lost'];
  if (reply !== 0) return ['Not found', 'error −3', 'lost'];
  return holder === MAIL.prioritized ? ['✓ Promoted', '', 'success'] : ['Job lost', 'with no error', 'lost'];
}

/** The client's keys as pieces beside the script's sockets, and the job's route through the script. */
export function Drawing({ frame, width, isNarrow }: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { given, outcome } = frame.state;
  const { brokeAt, reading } = outcome ?? {};
  const holder = outcome ? outcome.holder : MAIL.delayed;
  const isDrawn = given.slice(0, SOCKETS.length).some((name) => fullName(name) === holder);
  const isDropped = holder === undefined && brokeAt !== undefined;
  const hasArrived = holder !== undefined && holder !== MAIL.delayed;
  const [result, caption, tone] = outcome?.reply === undefined ? [] : summarise(outcome);

  const edge = 0.46 * width;
  const gap = Math.max(44, width / 8);
  const pieceWidth = edge - gap - 1;
  const mouth = edge + TAB.width + 4;
  const track = width - Math.max(32, width / 9);
  const [start, end] = [rowY(1), rowY(SOCKETS.length)];
  const reached = isDropped ? rowY(brokeAt) : hasArrived ? end - 16 : rowY(2.5);
  const departure = `M${mouth},${start}H${track - 16}q16,0 16,16`;
  const isMisplaced = hasArrived && holder !== MAIL.prioritized;
  const arrival = hasArrived ? TAKEN : { dashed: true };
  const sockets = SOCKETS.map((name, index) => edgeTo(name, rowY(index + 1))).join('');

  return (
    <>
      <Label x={0} y={0} tone="ink" strong>
        Client sends
      </Label>
      <Label x={edge} y={0} tone="ink" strong>
        Script expects
      </Label>
      <Path d={`M${edge},${ROW.top}${sockets}V${BOTTOM}H${width - 1}V${ROW.top}z`} fill="tint" />
      <Path d={`${departure}V${end - 16}`} dashed />
      <Path d={`M${track},${end - 16}q0,16 -16,16`} {...arrival} />
      <Arrow from={{ x: track - 16, y: end }} to={{ x: isMisplaced ? mouth - gap : mouth, y: end }} {...arrival} />
      {holder !== MAIL.delayed && <Path d={`${departure}V${reached}`} {...TAKEN} />}
      {SOCKETS.map((expected, index) => {
        const [name, place] = [given[index]!, index + 1];
        const [y, home, step] = [rowY(place), SOCKETS.indexOf(name) + 1, STEPS[ROUTE.indexOf(place)]];
        const fits = name === expected;
        const centre = { x: (fits ? gap - 2 : 1) + pieceWidth / 2, y };
        const holdsJob = fullName(name) === holder;
        const outline = piece(name, centred(centre, pieceWidth, ROW.height));
        return (
          <Fragment key={name}>
            <Path d={outline} tone={fits ? 'ink' : 'lost'} weight={place === (brokeAt ?? reading) ? 3 : 1.5} />
            {place === brokeAt && <Path d={outline} tone="lost" weight={3} fill="tint" />}
            <Label x={centre.x} y={y - (holdsJob ? 23 : 9)} anchor="middle" tone={fits ? 'ink' : 'lost'} strong>
              {name === 'alert' ? 'job hash' : name}
            </Label>
            {!fits && ROUTE.includes(home) && (
              <Arrow
                from={{ x: pieceWidth + TAB.width, y: y + 10 * Math.sign(home - place) }}
                to={{ x: edge - 2, y: rowY(home) }}
                tone="ink"
                dashed
              />
            )}
            <Label x={mouth + 4} y={y - (step ? 22 : 9)}>
              {isNarrow ? place : <code>KEYS[{place}]</code>} <b data-tone="ink">{expected}</b>
            </Label>
            {step && (
              <Label x={mouth + 4} y={y + 5} tone={place === brokeAt ? 'lost' : 'muted'}>
                {place === brokeAt ? 'fails' : step}
              </Label>
            )}
            {place === ROUTE[1] && <Line from={{ x: mouth, y }} to={{ x: track, y }} dashed />}
            {place === brokeAt && (
              <Line from={{ x: edge - gap + TAB.width, y }} to={{ x: track, y }} {...TAKEN} tone="lost" />
            )}
            {holdsJob && (
              <Job
                id="alert"
                name="alert"
                state={isMisplaced ? 'lost' : 'waiting'}
                {...centred({ ...centre, y: y + 9 }, 64, 24)}
              />
            )}
          </Fragment>
        );
      })}
      <Label x={0} y={REST_Y - 9}>
        +{given.length - SOCKETS.length} more keys
      </Label>
      <KeyList name="KEYS" members={given.map(fullName)} />
      {given.map((name) => {
        const members = jobsIn(frame, name);
        return members.length > 0 && <KeyList key={name} name={fullName(name)} members={members} />;
      })}
      {isDropped && <Arrow from={{ x: track, y: reached }} to={{ x: track, y: BOTTOM + 16 }} {...TAKEN} tone="lost" />}
      {brokeAt && (
        <Dot x={track} y={rowY(brokeAt)} radius={13} tone="lost">
          ✗
        </Dot>
      )}
      {!isDrawn && (
        <Job
          id="alert"
          name="alert"
          detail={holder && `in ${shortName(holder)}`}
          state={isDropped ? 'lost' : 'waiting'}
          {...(holder
            ? { x: 0, y: BOTTOM + 8, width: 88 }
            : centred({ x: track, y: isDropped ? BOTTOM + 34 : reached }, 56, 30))}
        />
      )}
      {result && (
        <Result x={isDropped ? track - 38 : width} y={BOTTOM + 10} anchor="end" {...{ caption, tone }}>
          {result}
        </Result>
      )}
    </>
  );
}
