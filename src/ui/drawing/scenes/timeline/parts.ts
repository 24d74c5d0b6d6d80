/** The timeline's parts, for a figure that arranges them itself and need not download the whole scene. */
import './timeline.css';

export { Clock } from './Clock.tsx';
export { measureTimeline, type Measures } from './measures.ts';
export { Ruler, type Tick } from './Ruler.tsx';
export { placeWorker } from './seats.ts';
export { Sleeps, traceSleep } from './Sleeps.tsx';
export { spread } from './spread.ts';
export { Tag } from './Tag.tsx';
