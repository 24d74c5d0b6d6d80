import {
  hop,
  JOB_SIZE,
  Player,
  Sprite,
  Tray,
  Verdict,
  type Move,
  type Outcome,
  type PlayerMood,
} from '#ui/drawing/cast/index.ts';
import { anchor, grid, inset, Label, Lane, type Rect } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { MAKE_ROOM, OVERTAKE, ScoreBar } from '../shared/drawings/ScoreBar.tsx';
import { byName } from '../shared/drawings/standings.ts';
import { bestOf, isOpening, isTied, minuteIn, pointsIn, type Rule, type ScoreUpdateState } from './scenario.ts';
import { latestWrite, type Write } from './write.ts';
import './score-update.css';

interface BoardProps {
  /** The podiums' heights follow `state`, their order follows `sorted`, and the crown follows `settled`. */
  readonly state: ScoreUpdateState;
  readonly sorted: ScoreUpdateState;
  readonly settled: ScoreUpdateState;
  readonly rule: Rule;
  /** Whose game it is. */
  readonly player: string;
  readonly box: Rect;
  /** Maps points to the top of their podium. */
  readonly y: (points: number) => number;
  readonly maxScale: number;
}

const HEADINGS: Readonly<Record<Rule, readonly [keeps: string, command: string]>> = {
  last: ['Latest', 'ZADD'],
  best: ['Best', 'ZADD GT'],
  sum: ['Total', 'ZINCRBY'],
  timed: ['Best + time', 'ZADD GT'],
  earliest: ['Best + time', 'ZADD GT'],
};
const HAND_OVER: Move = { ms: 480, route: hop(24) };
/** The smallest part of a podium that has room for a number, in px. */
const NUMBER = { width: 28, height: 18 };

/** Why the leader is ahead of a runner-up with the same points. */
function describeTie(state: ScoreUpdateState, rule: Rule): string | undefined {
  if (rule === 'sum' || !isTied(state, rule)) return undefined;
  const [first, second] = state.boards[rule].map(({ score }) => minuteIn(score, rule));
  return first === undefined
    ? 'Tied, so Z to A'
    : `${state.boards[rule][0]!.member} was ${second! - first} min earlier`;
}

/** The headline under a board. While the time is breaking a tie, only the two scores that decide it are shown. */
function judge(state: ScoreUpdateState, rule: Rule, player: string, write: Write | undefined): Outcome | undefined {
  if (state.rule === 'timed' && isTied(state, 'timed')) {
    const [text, caption] = state.boards.timed.map(({ member, score }) => `${member} ${score.toLocaleString('en')}`);
    return rule === 'timed' ? { text: text!, caption: caption!, tone: 'success' } : undefined;
  }
  const { score } = state.boards[rule].find(({ member }) => member === player)!;
  return {
    text: `${player} ${pointsIn(score, rule)}`,
    caption: write?.caption ?? 'so far',
    tone: write?.tone ?? 'ink',
  };
}

/** A player is unhappy if the board has lost their record, and otherwise happy if they lead. */
function moodOf(state: ScoreUpdateState, rule: Rule, name: string): PlayerMood {
  const rank = state.boards[rule].findIndex(({ member }) => member === name);
  if (pointsIn(state.boards[rule][rank]!.score, rule) < bestOf(state, name)) return 'unhappy';
  return rank === 0 ? 'happy' : 'calm';
}

/** One leaderboard as a podium for each player, leader first. The one that the reader picked is outlined. */
export function Board({ state, sorted, settled, rule, player, box, y, maxScale }: BoardProps): ReactNode {
  const players = state.boards[rule];
  const [keeps, command] = HEADINGS[rule];
  const write = isOpening(state) ? undefined : latestWrite(state, rule);
  const outcome = judge(state, rule, player, write);
  const isSettled = settled === state;
  const middle = box.x + box.width / 2;
  const column = grid(inset(box, box.width * 0.04), { columns: players.length, gap: box.width * 0.03 });
  const scale = Math.min(column(0).width / JOB_SIZE.width, maxScale);
  const heightOf = (points: number): number => y(0) - y(points);
  const pointsOf = (name: string): number => pointsIn(players.find(({ member }) => member === name)!.score, rule);
  const podium = (name: string): Rect => ({
    ...column(sorted.boards[rule].findIndex(({ member }) => member === name)),
    y: y(pointsOf(name)),
    height: heightOf(pointsOf(name)),
  });
  const leader = settled.boards[rule][0]!.member;
  const crown = anchor(podium(leader), 'top', scale * (JOB_SIZE.height - 7));
  return (
    <>
      <Tray {...box} />
      {rule === state.rule && <Lane {...box} outlined />}
      <Label x={middle} y={box.y + 6} anchor="middle" tone="ink">
        <b>{keeps}</b>
        <br />
        <code>{command}</code>
      </Label>
      <p className="visually-hidden">{players.map(({ member }) => `${member} ${pointsOf(member)}`).join(', ')}</p>
      {byName(players).map(({ member }) => {
        const [points, record] = [pointsOf(member), bestOf(state, member)];
        const own = member === player ? write : undefined;
        const result = own ? own.to - own.from : 0;
        const hasRoom = heightOf(result) >= NUMBER.height && column(0).width >= NUMBER.width;
        const move = member === player ? OVERTAKE : MAKE_ROOM;
        const lost = heightOf(record - points);
        return (
          <Fragment key={member}>
            <ScoreBar player={member} move={move} {...podium(member)} isPodium isFaded={member !== player}>
              {lost > 0 && (
                <span className="lost-record" data-tone="lost" style={{ top: `calc(100% - ${heightOf(record)}px)` }}>
                  {member !== leader && <s style={{ bottom: Math.max(lost, scale * JOB_SIZE.height) }}>{record}</s>}
                </span>
              )}
              {own && rule === 'sum' && (
                <b className="score-gain" style={{ bottom: heightOf(own.from) }}>
                  {hasRoom && `+${result}`}
                </b>
              )}
              {own?.isIgnored && (
                <s className="ignored-result" style={{ height: heightOf(result) }}>
                  {hasRoom && result}
                </s>
              )}
              <span className="podium-name">
                <b>{member}</b> {points}
              </span>
            </ScoreBar>
            <Player
              name={member}
              label=""
              {...anchor(podium(member), 'top')}
              scale={scale}
              move={move}
              mood={moodOf(sorted, rule, member)}
            />
          </Fragment>
        );
      })}
      <Sprite {...crown} move={isSettled ? HAND_OVER : MAKE_ROOM} className="is-lead">
        <svg className="crown" viewBox="-15 -21 30 22" width={30 * scale} aria-hidden="true">
          <path d="M-11 0l-3-16l8 6l6-10l6 10l8-6l-3 16z" />
        </svg>
      </Sprite>
      {isSettled && (
        <>
          <Label x={middle} y={box.y + 66} width={box.width - 8} anchor="middle" tone="ink" strong>
            {describeTie(state, rule)}
          </Label>
          {outcome && <Verdict {...anchor(box, 'bottom', 4)} anchor="middle" {...outcome} />}
        </>
      )}
    </>
  );
}
