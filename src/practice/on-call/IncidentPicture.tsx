import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { Block, Customer, FLOOR, Job, Vignette } from '#ui/drawing/vignette/index.ts';

const WHITE = 'var(--on-block)';
const GOLD = 'var(--stamp)';
const RED = 'var(--barrier)';
const PURPLE = 'var(--priority-block)';
const STEEL = 'var(--machine)';
const DARK = 'var(--features)';

function Stroke({ d, colour = 'var(--line)' }: Readonly<{ d: string; colour?: string }>): ReactNode {
  return <path className="vignette-line" d={d} stroke={colour} />;
}

function WallClock({ x, hours }: Readonly<{ x: number; hours: number }>): ReactNode {
  return (
    <g className="vignette-line" transform={`translate(${x} 32)`} stroke={DARK}>
      <circle r={18} fill={WHITE} stroke="var(--due)" strokeWidth={4} />
      <path d="M0 0v-7" transform={`rotate(${hours * 30})`} strokeWidth={4} />
      <path d="M0 0v-12" transform={`rotate(${(hours % 1) * 360})`} />
    </g>
  );
}

/** A stack of coins. Any above the fifth are red. */
function Coins({ x, count }: Readonly<{ x: number; count: number }>): ReactNode {
  return range(count).map((n) => (
    <rect
      key={n}
      x={x - 22 + (n % 3) * 2}
      y={FLOOR - 12 * (n + 1)}
      width={40}
      height={12}
      rx={5}
      fill={n < 5 ? GOLD : 'var(--face-upset)'}
      stroke={DARK}
      strokeWidth={1.5}
    />
  ));
}

function GiftCard({ x, tilt }: Readonly<{ x: number; tilt: number }>): ReactNode {
  return (
    <g transform={`translate(${x} 66) rotate(${tilt})`}>
      <rect x={-33} y={-22} width={66} height={44} rx={6} fill={PURPLE} />
      <path d="M-12-22v44M-33 2h66" stroke={GOLD} strokeWidth={5} />
      <Stroke d="M-12 1c-24-4-10-26 0 0c10-26 24-4 0 0" colour={GOLD} />
    </g>
  );
}

/** Each shows only what the person who complained could see, so that it doesn't give the cause away. */
const PICTURES: Readonly<Record<string, ReactNode>> = {
  // The email runs up to the deli at noon.
  'lunch-menu': (
    <Vignette scenery="timeline">
      <Stroke d="M22 30v94M118 30v94" />
      <Customer x={56} y={112} mood="unhappy" />
      {range(7).map((n) => (
        <path key={n} d={`M${14 + 16 * n} 14h16v16a8 8 0 0 1-16 0z`} fill={n % 2 ? WHITE : RED} stroke={RED} />
      ))}
      <rect x={14} y={102} width={112} height={22} rx={3} fill={PURPLE} />
      <path d="M84 94c0-16 28-16 28 0v8h-28z" fill={GOLD} />
      <Stroke d="M83 95h30" colour={RED} />
      <WallClock x={218} hours={12} />
      <g transform="rotate(-10 176 120)">
        <Job x={176} y={120} scale={1} state="late" />
      </g>
      <Stroke d="M210 80h20M214 92h28M212 104h16" />
    </Vignette>
  ),
  // Five refunds were approved, and seven were paid.
  refunds: (
    <Vignette scenery="line">
      <Customer x={50} scale={1.1} mood="unhappy" />
      <Stroke d="M78 24c0-12 18-12 18 0c0 7-9 6-9 14m0 7v1" colour="var(--ink-2)" />
      <Coins x={126} count={5} />
      <Stroke d="M160 88h20M160 97h20M175 81l-10 23" colour="var(--lost)" />
      <Coins x={214} count={7} />
    </Vignette>
  ),
  // A full van leaves two parcels behind.
  'express-parcels': (
    <Vignette scenery="timeline">
      {[28, 72].map((x) => (
        <g key={x}>
          <path d={`M${x + 4} 48l-13 17h8l-3 13l13-18h-8z`} fill={GOLD} stroke={DARK} strokeLinejoin="round" />
          <Job x={x} scale={0.78} state="late" />
        </g>
      ))}
      <Stroke d="M106 86h12M102 96h16M110 106h8" />
      <Job x={146} y={88} scale={0.66} state="finished" />
      <Job x={181} y={88} scale={0.66} state="finished" />
      <Job x={163} y={57} scale={0.66} state="finished" />
      <path d="M126 84h76V56h22q5 0 8 5l14 24v22q0 5-5 5H126z" fill={PURPLE} />
      <path d="M210 64h15l11 20h-26z" fill="var(--face-screen)" />
      {[150, 220].map((x) => (
        <circle key={x} cx={x} cy={112} r={8} fill={WHITE} stroke={STEEL} strokeWidth={8} />
      ))}
    </Vignette>
  ),
  // The dentist's waiting room has three empty chairs.
  reminders: (
    <Vignette scenery="line">
      <Customer x={46} scale={1.1} mood="unhappy" />
      <path
        d="M168 17c-22-12-26 8-18 22c2 24 11 26 14 8q4-7 8 0c3 18 12 16 14-8c8-14 4-34-18-22z"
        fill={WHITE}
        stroke={STEEL}
        strokeWidth={2.5}
      />
      <Stroke d="M161 26v2M175 26v2M163 37q5-5 10 0" colour={DARK} />
      {[118, 168, 218].map((x) => (
        <g key={x} fill="var(--switch)">
          <Stroke d={`M${x - 12} 90v33M${x + 12} 90v33`} />
          <rect x={x - 17} y={74} width={34} height={22} rx={7} />
          <rect x={x - 20} y={101} width={40} height={8} rx={4} />
        </g>
      ))}
    </Vignette>
  ),
  // At 20:20, the bidder's paddle is still up and the hammer has not fallen.
  auction: (
    <Vignette scenery="timeline">
      <Stroke d="M66 108l16-46" />
      <Customer x={42} scale={1} mood="unhappy" />
      <circle cx={85} cy={52} r={13} fill={GOLD} />
      <WallClock x={134} hours={20 + 20 / 60} />
      <Block x={134} height={22} colour={PURPLE} />
      <path
        d="M125 62h18l-4 9c18 10 10 24 4 31h-18c-6-7-14-21 4-31z"
        fill="var(--face-eager)"
        stroke={DARK}
        strokeWidth={1.5}
      />
      <text x={134} y={119} textAnchor="middle" fontSize={16} fontWeight={700} fill={WHITE} data-search-ignore>
        17
      </text>
      <Block x={208} height={40} colour={STEEL} />
      <g transform="rotate(32 200 42)" fill="var(--arrival)">
        <rect x={200} y={39} width={48} height={6} rx={3} />
        <rect x={190} y={25} width={20} height={34} rx={4} />
      </g>
    </Vignette>
  ),
  // Bob has a card in each hand.
  'gift-cards': (
    <Vignette scenery="line">
      <path
        className="vignette-line"
        d="M112 110q-30 0-42-26M144 110q30 0 42-26"
        stroke={STEEL}
        style={{ strokeWidth: 8 }}
      />
      <Customer x={128} scale={1.15} mood="happy" />
      <GiftCard x={56} tilt={-12} />
      <GiftCard x={200} tilt={12} />
      <Stroke d="M190 30l-3-10M207 31l2-13M223 36l8-9" colour="var(--arrival)" />
    </Vignette>
  ),
};

/** A picture of an incident's complaint. */
export function IncidentPicture({ name }: { readonly name: string }): ReactNode {
  return PICTURES[name];
}
