import { playerColour } from '#ui/drawing/cast/index.ts';
import {
  Block,
  Clock,
  Customer,
  FLOOR,
  Hop,
  Job,
  Machine,
  Player,
  Service,
  Vignette,
  Worker,
} from '#ui/drawing/vignette/index.ts';
import type { ReactNode } from 'react';

const PRIORITY = 'var(--priority-block)';

const LINE = (
  <Vignette scenery="line">
    <Worker x={42} mood="awake" />
    <Hop from={{ x: 108, y: 60 }} to={{ x: 42, y: 58 }} top={16} />
    {[16, 42, 66].map((height, rank) => (
      <g key={height}>
        <Block x={108 + 56 * rank} height={height} colour="var(--score-block)" />
        <Job x={108 + 56 * rank} y={FLOOR - height} state={rank === 0 ? 'ready' : 'waiting'} />
      </g>
    ))}
  </Vignette>
);

export const PICTURES: Readonly<Record<string, ReactNode>> = {
  'r4-01': (
    <Vignette scenery="timeline">
      <path d={`M-999-999H104V${FLOOR}H-999z`} fill="var(--due-zone)" />
      <path className="vignette-line" d={`M104 40V${FLOOR}`} stroke="var(--due)" />
      <Clock x={104} y={36} />
      <Job x={54} scale={1.1} state="ready" />
      <Job x={152} state="waiting" />
      <Job x={218} state="waiting" />
    </Vignette>
  ),
  'r4-02': (
    <Vignette scenery="timeline">
      {(
        [
          [35, 'finished'],
          [97, 'finished'],
          [159, 'ready'],
          [221, 'absent'],
        ] as const
      ).map(([x, state], run) => (
        <g key={x}>
          {run > 0 && <Hop from={{ x: x - 56, y: 75 }} to={{ x: x - 6, y: 75 }} top={20} />}
          <Job x={x} state={state} />
        </g>
      ))}
    </Vignette>
  ),
  'r4-03': (
    <Vignette scenery="line">
      <Worker x={42} mood="awake" />
      <Hop from={{ x: 246, y: 36 }} to={{ x: 108, y: 58 }} top={0} colour="var(--priority)" />
      {(
        [
          [18, 21],
          [38, 43],
          [38, 45],
        ] as const
      ).map(([height, withSliver], rank) => (
        <g key={withSliver}>
          <Block x={108 + 56 * rank} height={withSliver} colour="var(--stamp)" />
          <Block x={108 + 56 * rank} height={height} colour={PRIORITY} />
          <Job x={108 + 56 * rank} y={FLOOR - withSliver} state={rank === 0 ? 'ready' : 'kept'} />
        </g>
      ))}
    </Vignette>
  ),
  'r4-04': (
    <Vignette scenery="timeline">
      <Service x={44} y={52} scale={0.68} mood="crashed" />
      <Hop from={{ x: 30, y: 88 }} to={{ x: 80, y: 88 }} top={56} />
      <Hop from={{ x: 92, y: 88 }} to={{ x: 216, y: 66 }} top={0} />
      <Job x={28} scale={0.62} state="late" />
      <Job x={86} scale={0.62} state="late" />
      <Job x={216} scale={1.05} state="finished" />
    </Vignette>
  ),
  'r4-05': (
    <Vignette scenery="line">
      {Object.entries({ bob: 40, ann: 62, cat: 22 }).map(([name, height], index) => (
        <g key={name}>
          <Block x={70 + 58 * index} height={height} colour={playerColour(name)} />
          <Player
            x={70 + 58 * index}
            y={FLOOR - height}
            scale={1}
            name={name}
            state={index === 1 ? 'finished' : 'waiting'}
          />
        </g>
      ))}
    </Vignette>
  ),
  'r4-06': (
    <Vignette scenery="line">
      <Worker x={42} mood="busy" />
      <Job x={42} y={66} state="ready" />
      <Block x={122} height={18} colour={PRIORITY} />
      <Job x={122} y={FLOOR - 18} state="waiting" />
      <Hop from={{ x: 212, y: 64 }} to={{ x: 122, y: 58 }} top={10} colour="var(--priority)" />
      <Machine x={212} kind="producer" mood="awake" />
    </Vignette>
  ),
  production: (
    <Vignette scenery="timeline">
      <Worker x={46} scale={1} mood="crashed" />
      <Hop from={{ x: 46, y: 50 }} to={{ x: 210, y: 50 }} top={14} />
      <Job x={128} y={52} state="ready" />
      <Worker x={210} scale={1} mood="awake" />
    </Vignette>
  ),
  score: (
    <Vignette scenery="line">
      <Worker x={42} mood="awake" />
      <Hop from={{ x: 200, y: 44 }} to={{ x: 124, y: 58 }} top={6} colour="var(--lost)" />
      <Block x={124} height={18} colour={PRIORITY} />
      <Job x={124} y={FLOOR - 18} state="ready" />
      <Block x={200} height={32} colour={PRIORITY} />
      <Job x={200} y={FLOOR - 32} state="late" />
    </Vignette>
  ),
  build: (
    <Vignette scenery="line">
      <path
        className="vignette-line"
        d="M104 24l-14 13l14 13M152 24l14 13l-14 13M134 20l-12 34"
        stroke="var(--priority)"
        style={{ strokeWidth: 5 }}
      />
      <Worker x={42} mood="awake" />
      <Job x={104} state="ready" />
      <Job x={154} state="absent" />
      <Machine x={216} kind="redis" mood="awake" />
    </Vignette>
  ),
  'on-call': (
    <Vignette scenery="timeline">
      <Worker x={38} mood="asleep" />
      {[98, 132, 166].map((x) => (
        <Job key={x} x={x} scale={0.64} state="late" />
      ))}
      {[115, 149].map((x) => (
        <Job key={x} x={x} y={93} scale={0.64} state="late" />
      ))}
      <Job x={132} y={62} scale={0.64} state="starved" />
      <Customer x={220} scale={1} mood="unhappy" />
    </Vignette>
  ),
};

/** The illustration for the page `/SLUG/`. It defaults to jobs in score order. */
export function ModulePicture({ slug }: { readonly slug: string }): ReactNode {
  return PICTURES[slug] ?? LINE;
}
