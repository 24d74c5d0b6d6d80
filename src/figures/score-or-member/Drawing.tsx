import type { ScoredMember } from '#redis/index.ts';
import { Select } from '#ui/controls/index.ts';
import { Bar, Item, Job, KeyList, Label, Lane, useStage, type Rect, type JobProps } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime } from '#ui/words.ts';
import { scaleBand } from 'd3-scale';
import type { ReactNode } from 'react';
import { EVENTS, KEYS, packed, PACKINGS, type Event, type Packing } from './events.ts';
import { QUESTION_IDS, QUESTIONS, type QuestionId } from './questions.ts';
import { isRight, type Answer, type AskedActions, type AskedState } from './scenario.ts';

export const HEIGHT = { wide: 404, narrow: 490 };
const TOP = 62;
const QUERY_LABELS = Object.fromEntries(QUESTION_IDS.map((id) => [id, QUESTIONS[id].text])) as Record<
  QuestionId,
  string
>;
const LAYOUTS = {
  score: { title: 'In the score', format: 'user × 2³² + time' },
  member: { title: 'In the member', format: '"user:100:time:name"' },
  hybrid: { title: 'One in each', format: 'score user, member "time:name"' },
};

const eventOf = (member: string, packing: Packing): Event =>
  EVENTS.find((event) => packed(event, packing)[1] === member)!;

export function Drawing({ frame, act, width, height, isNarrow }: DrawingProps<AskedState, AskedActions>): ReactNode {
  const { id, answers } = frame.state;
  const bands = scaleBand(PACKINGS, isNarrow ? [0, width] : [TOP, height]).paddingInner(0.05);
  return (
    <>
      <Item x={0} y={0} width={Math.min(width, 300)}>
        <Select
          label="Find"
          options={QUESTION_IDS}
          labels={QUERY_LABELS}
          value={id}
          onChange={(query) => act('all', query)}
        />
      </Item>
      {PACKINGS.map((packing) => (
        <PackedSet
          key={packing}
          packing={packing}
          query={id}
          members={frame.keys.sortedSet(KEYS[packing])}
          answer={answers[packing]}
          box={
            isNarrow
              ? { x: bands(packing)!, y: TOP, width: bands.bandwidth(), height: height - TOP }
              : { x: 0, y: bands(packing)!, width, height: bands.bandwidth() }
          }
        />
      ))}
    </>
  );
}

interface PackedSetProps {
  readonly packing: Packing;
  readonly query: QuestionId;
  readonly members: readonly ScoredMember[];
  /** Undefined if this set was not queried. */
  readonly answer: Answer | undefined;
  readonly box: Rect;
}

function PackedSet({ packing, query, members, answer, box }: PackedSetProps): ReactNode {
  const { isNarrow } = useStage();
  const { title, format } = LAYOUTS[packing];
  const slots = scaleBand(EVENTS.keys(), isNarrow ? [box.y + 54, box.y + box.height] : [0, box.width]).padding(
    isNarrow ? 0.26 : 0.12,
  );
  const slot = (rank: number): Rect =>
    isNarrow
      ? { x: box.x + 12, y: slots(rank)!, width: box.width - 17, height: slots.bandwidth() }
      : { x: slots(rank)!, y: box.y + 44, width: slots.bandwidth(), height: 44 };
  const first = members.findIndex(({ member }) => answer?.returned.includes(member));
  const length = ((answer?.returned.length ?? 0) - 1) * slots.step() + slots.bandwidth();
  const tone = answer && isRight(answer) ? 'success' : 'lost';
  const popped = query === 'pop' ? answer?.returned[0] : undefined;

  return (
    <>
      <Lane {...box} tone={answer && tone === 'lost' ? tone : 'muted'} />
      <Label x={isNarrow ? box.x + box.width / 2 : 12} y={box.y + 7} anchor={isNarrow ? 'middle' : 'start'} tone="ink">
        <b>{title}</b>
        {!isNarrow && (
          <>
            : <code>{format}</code>
          </>
        )}
      </Label>
      {answer && (
        <Label
          {...(isNarrow
            ? { x: box.x + box.width / 2, y: box.y + 28, anchor: 'middle' }
            : { x: box.width - 12, y: box.y + 7, anchor: 'end' })}
          tone={tone}
          strong
        >
          {isRight(answer) ? '✓' : '✗'}{' '}
          {popped ? `user ${eventOf(popped, packing).user}` : `${answer.returned.length} returned`}
        </Label>
      )}
      {first >= 0 && (
        <Bar
          tone={tone}
          {...(isNarrow
            ? { x: box.x + 4, y: slots(first)!, width: 4, height: length }
            : { x: slots(first)!, y: box.y + 95, width: length, height: 5 })}
        />
      )}
      <KeyList name={KEYS[packing]} members={members}>
        {({ member }, rank) => {
          const { user, at, name } = eventOf(member, packing);
          return (
            <Job
              name={`user ${user}`}
              detail={query === 'names' ? name : clockTime(at * 1000)}
              {...slot(rank)}
              {...outcome(member, answer)}
            />
          );
        }}
      </KeyList>
    </>
  );
}

function outcome(member: string, answer: Answer | undefined): Pick<JobProps, 'tone' | 'look' | 'badge'> {
  const isWanted = answer?.wanted.includes(member);
  if (answer?.returned.includes(member))
    return isWanted ? { tone: 'success', look: 'filled' } : { tone: 'lost', look: 'filled', badge: 'extra' };
  return isWanted ? { tone: 'lost', look: 'ghost', badge: 'missed' } : { tone: 'muted' };
}
