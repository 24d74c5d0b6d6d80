import { drop, Ghost, Ground, Job, JOB_SIZE, over, Trail, useLanded } from '#ui/drawing/cast/index.ts';
import { KeyList, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { EVENTS, KEYS, packed, PACKINGS, type Event, type Packing } from './events.ts';
import { layOut } from './layout.ts';
import { orderOf } from './order.ts';
import { Heading, PackedSet } from './PackedSet.tsx';
import { questionOf } from './questions.ts';
import type { Answer, AskedActions, AskedState } from './scenario.ts';

const FACES = { found: 'finished', missed: 'late', extra: 'starved' } as const;
const ARROWHEAD = 8;
const STAGGER_MS = 100;

/** What a query did with a member, or undefined if it rightly left it out. */
function fateOf(member: string, answer: Answer | undefined): keyof typeof FACES | undefined {
  if (answer?.wanted.includes(member)) return answer.returned.includes(member) ? 'found' : 'missed';
  return answer?.returned.includes(member) ? 'extra' : undefined;
}

/**
 * Six events stand in score order, and a range finds the ones that the query wants. A second layout appears below, and
 * copies of the wanted events cross over to their positions in it. When they have landed, the same query marks its
 * range there, and any event that it gets wrong turns red.
 */
export function Drawing({ frame: { keys, state }, ...stage }: DrawingProps<AskedState, AskedActions>): ReactNode {
  const { answers, compared } = state;
  const question = questionOf(state);
  const [upper, lower] = layOut(stage, question.noteOn !== undefined || state.id === 'pop');
  const hasLanded = useLanded(compared) === compared;
  const sets = [
    { packing: 'score' as Packing, row: upper, isSettled: true },
    ...(compared ? [{ packing: compared, row: lower, isSettled: hasLanded }] : []),
  ];
  const xOf = (event: Event, packing: Packing): number => upper.x(orderOf(packing).indexOf(event) + 0.5);
  return (
    <>
      <Ground y={lower.bottom} />
      <Label x={stage.width / 2} y={5} anchor="middle" tone="ink">
        <span className="packed-query">
          Find <b>{question.text}</b>
        </span>
      </Label>
      {sets.map((set) => (
        <PackedSet key={set.packing} {...set} question={question} answer={answers[set.packing]} />
      ))}
      {!compared && <Heading packing="member" row={lower} />}
      {EVENTS.map((event) => {
        const from = { x: xOf(event, 'score'), y: upper.bottom + 3 };
        if (!compared)
          return (
            <Ghost key={event.name} x={from.x} y={lower.bottom} scale={lower.scale}>
              ?
            </Ghost>
          );
        if (!answers[compared]?.wanted.includes(packed(event, compared)[1])) return null;
        const to = { x: xOf(event, compared), y: lower.top - 1 };
        return <Trail key={event.name} points={[...drop(from, { ...to, y: to.y - ARROWHEAD }), to]} />;
      })}
      {sets.flatMap(({ packing, row, isSettled }) =>
        orderOf(packing).map((event, rank) => {
          const [, name] = packed(event, packing);
          const fate = fateOf(name, isSettled ? answers[packing] : undefined);
          const isStored = keys.sortedSet(KEYS[packing]).some(({ member }) => member === name);
          const from = { x: xOf(event, 'score'), y: upper.bottom + JOB_SIZE.height * row.scale };
          const travel = { from, route: over(from.y), ms: 700, delay: rank * STAGGER_MS };
          const entrance = answers[packing]?.wanted.includes(name) ? travel : undefined;
          return (
            <Job
              key={name}
              name={name}
              label={question.noteOn?.(event) ?? (fate && !isStored ? 'popped' : '')}
              state={fate ? FACES[fate] : isStored ? 'waiting' : 'absent'}
              x={xOf(event, packing)}
              y={row.feet}
              scale={row.scale}
              move={row === lower ? entrance : { instant: true }}
            />
          );
        }),
      )}
      {PACKINGS.map((packing) => (
        <KeyList
          key={packing}
          name={KEYS[packing]}
          members={keys.sortedSet(KEYS[packing])}
          describe={({ member }) => fateOf(member, answers[packing])}
        />
      ))}
    </>
  );
}
