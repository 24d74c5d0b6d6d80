import type { ReactNode } from 'react';
import { Character, type CharacterProps } from './Character.tsx';
import { FACES, type JobState } from './job-shapes.ts';

/** A colour, and the hair or hat behind and in front of the head, so that players also differ in outline. */
type Outfit = readonly [colour: string, behind: string, inFront: string];

const ball = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const PARTING = 'M-17-27a17 17 0 0 1 34 0q-12-2-17-11q-5 9-17 11z';
const FRINGE = 'M-16-33a17 17 0 0 1 32 0z';

const OUTFITS: readonly Outfit[] = [
  ['#f27ab8', ball(-17, -41, 7) + ball(17, -41, 7), PARTING],
  ['#8299bd', '', 'M-17-33q1-15 17-15t16 11h6q4 2 2 4z'],
  ['#c4915f', 'M-17-30l-2-19l15 7M17-30l2-19l-15 7', FRINGE],
  ['#b8bd4a', ball(0, -47, 4), 'M-15-37a18 18 0 0 1 30 0zM-16-38h32a2 2 0 0 1 0 5h-32a2 2 0 0 1 0-5z'],
  ['#ff9440', 'M-23-10q2-8 2-17a21 21 0 0 1 42 0q0 9 2 17z', 'M-17-27a17 17 0 0 1 34 0q-5-4-8-11q-10 9-26 11z'],
  ['#c78bd1', ball(-18, -25, 6) + ball(18, -25, 6) + ball(-15, -37, 8) + ball(15, -37, 8) + ball(0, -40, 10), FRINGE],
  ['#7fae9b', '', 'M-13-38l2-11h22l2 11zM-21-38h42a2 2 0 0 1 0 5h-42a2 2 0 0 1 0-5z'],
  ['#b3aaa0', 'M-21-28a21 21 0 0 1 42 0z', 'M-15-34q-9 0-9 8t9 8zM15-34q9 0 9 8t-9 8z'],
];

const MOODS = { calm: 'waiting', happy: 'finished', glum: 'kept', unhappy: 'late' } as const satisfies Record<
  string,
  JobState
>;

export type PlayerMood = keyof typeof MOODS;

/** The outfit depends on the initial, so names from A to H all differ and a player looks the same in every figure. */
const outfitOf = (name: string): Outfit => OUTFITS.at((name.charCodeAt(0) - 1) % OUTFITS.length)!;

/** A player's own colour, for their bar or podium. Text on it uses `--features` in both themes. */
export const playerColour = (name: string): string => outfitOf(name)[0];

interface PlayerProps extends Omit<CharacterProps, 'state' | 'stamp'> {
  readonly mood: PlayerMood;
}

/** A member of a leaderboard, who has the size, labels and moves of a `Job`. */
export function Player({ mood, ...character }: PlayerProps): ReactNode {
  const drawBody = (state: JobState): ReactNode => <PlayerBody name={character.name} state={state} />;
  return <Character {...character} state={MOODS[mood]} drawBody={drawBody} />;
}

/** The artwork alone, filling the parent. */
export function PlayerBody({ name, state }: { readonly name: string; readonly state: JobState }): ReactNode {
  const [colour, behind, inFront] = outfitOf(name);
  return (
    <svg className="cast-art" viewBox="-26 -50 52 50" aria-hidden="true">
      <path fill={colour} d={behind} />
      <path fill={colour} d="M-18-1q0-12 18-12t18 12z" />
      <circle className="cast-skin" cy={-26} r={17} />
      <g transform="translate(.8 -6) scale(.8)">
        <path d={FACES[state][0]} />
        <path className="cast-solid" d={FACES[state][1]} />
      </g>
      <path fill={colour} d={inFront} />
    </svg>
  );
}
