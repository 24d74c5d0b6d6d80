import { JOB_SIZE, hop, useLanded, type Move, type Route } from '../../cast/index.ts';
import type { Measures } from './measures.ts';
import { traceDescent } from './places.tsx';
import type { Place } from './types.ts';

/** In ms. Jobs that leave together go one after another. */
const FLIGHT = { ms: 820, gap: 420 };

/** Returns a function that gives each job's move since the previous frame. */
export function useMoves(places: readonly Place[], measures: Measures): (place: Place) => Move {
  const earlier = useLanded(places, places.map(({ member, zone }) => [member, zone]).join());
  const zoneBefore = ({ member }: Place): Place['zone'] | undefined =>
    earlier.find((place) => place.member === member)?.zone;
  const travellers = places.filter((place) => (zoneBefore(place) ?? place.zone) !== place.zone);
  const line = places.filter(({ zone }) => zone === 'list' || zone === 'set');

  // The middle of the job's body follows the trail.
  const halfBody = (JOB_SIZE.height * measures.set.jobScale) / 2;
  const descend: Route = (from, to) => [
    from,
    ...traceDescent(from.x, to, line, measures)
      .map(({ x, y }) => ({ x, y: y + halfBody }))
      .filter(({ y }) => y > from.y),
    to,
  ];

  return (place) => {
    const turn = travellers.indexOf(place);
    // The line closes up only once the job at its front is out of the way.
    if (turn < 0) return { ms: 340, delay: travellers.some(({ zone }) => zone === 'worker') ? 300 : 0 };
    const zones = new Set([zoneBefore(place), place.zone]);
    if (zones.has('held')) return { route: (from, to) => [from, to], ms: 420, delay: turn * 70 };
    if (!zones.has('delayed')) return { route: hop(30), ms: 560 };
    if (place.zone !== 'delayed') return { route: descend, ms: FLIGHT.ms, delay: turn * FLIGHT.gap };
    return { route: (from, to) => descend(to, from).toReversed(), ms: FLIGHT.ms * 0.7, delay: turn * FLIGHT.gap * 0.6 };
  };
}
