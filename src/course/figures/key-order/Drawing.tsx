import { MAIL } from '#engine/queue/index.ts';
import { anchor, Arrow, centred, Dot, grid, Job, KeyList, Label, Lane, Line, Path, Result } from '#ui/drawing/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { EXPECTED, fullName, jobsIn, ROUTE, shortName } from './scenario.ts';
import type { KeyOrderActions, KeyOrderState, Outcome } from './scenario.ts';

const KEYS = { y: 70, height: 120 };
const SCRIPT = { y: 204, height: 84 };
const TRACK_Y = 234;
const STEPS = ['remove', 'check', 'add'];

function summarise({ reply, holder, brokeAt }: Outcome): readonly [text: string, caption: string, tone: Tone] {
  if (brokeAt) return [holder ? 'Script failed' : 'Job lost', 'WRONGTYPE error', 'lost'];
  if (reply !== 0) return ['Not found', 'error −3', 'lost'];
  return holder === MAIL.prioritized ? ['✓ Promoted', '', 'success'] : ['Job lost', 'with no error', 'lost'];
}

/** The job's route past the three keys that decide where it ends up. */
export function Drawing({ frame, width }: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { given, outcome } = frame.state;
  const { brokeAt, reading } = outcome ?? {};
  const holder = outcome ? outcome.holder : MAIL.delayed;
  // An error at any other position takes over the middle column.
  const places = brokeAt && !ROUTE.includes(brokeAt) ? ROUTE.with(1, brokeAt) : ROUTE;
  const isDrawn = places.some((place) => fullName(given[place - 1]!) === holder);
  const isDropped = holder === undefined && brokeAt !== undefined;
  const hasArrived = holder !== undefined && holder !== MAIL.delayed;
  const [result, caption, tone] = outcome?.reply === undefined ? [] : summarise(outcome);

  const column = grid({ x: 0, width, ...KEYS }, { columns: 3, gap: width / 40 });
  const [from, to] = [anchor(column(0), 'bottom'), anchor(column(2), 'bottom', 3)];
  const middle = width / 2;
  const below = SCRIPT.y + SCRIPT.height + 20;
  const cardWidth = Math.min(column(0).width - 18, 130);
  const rest = hasArrived ? ({ tone: 'ink', weight: 3 } as const) : { dashed: true };

  return (
    <>
      <Lane x={0} width={width} {...SCRIPT} />
      {places.map((place, index) => {
        const isRight = given[place - 1] === EXPECTED[place - 1];
        const { x } = anchor(column(index), 'top');
        return (
          <Fragment key={place}>
            <Label x={x} y={0} anchor="middle">
              <code>KEYS[{place}]</code>
              <br />
              should be
              <br />
              <b data-tone="ink">{EXPECTED[place - 1]}</b>
            </Label>
            {place === (brokeAt ?? reading) && <Lane {...column(index)} tone={brokeAt ? 'lost' : 'ink'} />}
            <Lane {...column(index)} outlined tone={isRight ? 'muted' : 'lost'} />
            {index === 1 && (
              <Line
                from={anchor(column(1), 'bottom')}
                to={{ x, y: TRACK_Y }}
                tone={place === brokeAt ? 'lost' : 'muted'}
                weight={place === brokeAt ? 3 : 1.5}
                dashed={place !== brokeAt}
              />
            )}
            <Label x={x} y={TRACK_Y + 30} anchor="middle" tone={place === brokeAt ? 'lost' : 'ink'} strong>
              {place === brokeAt ? 'fails' : `${index + 1}. ${STEPS[index]}`}
            </Label>
            <Dot x={x} y={KEYS.y} radius={11} hollow tone={isRight ? 'success' : 'lost'}>
              {isRight ? '✓' : '✗'}
            </Dot>
            <Label x={x} y={KEYS.y + 14} anchor="middle" tone={isRight ? 'ink' : 'lost'}>
              is <b>{given[place - 1] === 'alert' ? 'job hash' : given[place - 1]}</b>
            </Label>
          </Fragment>
        );
      })}
      <Path
        d={`M${from.x},${from.y}Q${from.x},${TRACK_Y} ${from.x + 30},${TRACK_Y}H${isDropped ? middle - 36 : middle}`}
        {...(holder === MAIL.delayed ? { dashed: true } : { tone: 'ink', weight: 3 })}
      />
      <Path
        d={`M${isDropped ? middle + 36 : middle},${TRACK_Y}H${to.x - 30}Q${to.x},${TRACK_Y} ${to.x},${to.y + 9}`}
        {...rest}
      />
      <Arrow from={{ ...to, y: to.y + 9 }} to={to} {...rest} />
      {isDropped && (
        <>
          <Arrow from={{ x: middle - 36, y: TRACK_Y }} to={{ x: middle - 36, y: below - 3 }} tone="lost" weight={3} />
          <Dot x={middle} y={TRACK_Y} radius={15} tone="lost">
            ✗
          </Dot>
        </>
      )}
      <KeyList name="KEYS" members={given.map(fullName)} />
      {given.map((name, position) => {
        const [index, members] = [places.indexOf(position + 1), jobsIn(frame, name)];
        return (
          members.length > 0 && (
            <KeyList key={name} name={fullName(name)} members={members}>
              {({ member }, row) =>
                index >= 0 && (
                  <Job
                    name={member}
                    state={member === 'alert' && hasArrived && holder !== MAIL.prioritized ? 'lost' : 'waiting'}
                    isMarked={member === 'alert'}
                    {...centred({ ...anchor(column(index), 'top'), y: KEYS.y + 57 + 41 * row }, cardWidth, 34)}
                  />
                )
              }
            </KeyList>
          )
        );
      })}
      {!isDrawn && (
        <Job
          id="alert"
          name="alert"
          detail={holder ? `in ${shortName(holder)}` : isDropped ? 'in no key' : 'in the script'}
          state={isDropped ? 'lost' : 'waiting'}
          isMarked={!isDropped}
          {...centred(isDropped ? { x: middle - 66, y: below + 25 } : { x: middle, y: TRACK_Y }, 112, 46)}
        />
      )}
      {result && (
        <Result
          x={middle + (isDropped ? 6 : 0)}
          y={below}
          anchor={isDropped ? 'start' : 'middle'}
          {...{ caption, tone }}
        >
          {result}
        </Result>
      )}
    </>
  );
}
