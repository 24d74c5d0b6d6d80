/** The line's parts, for a figure that arranges them itself and need not download the whole scene. */
import './line.css';

export { measureLine, type Measures } from './measures.ts';
export { Plinth } from './Plinth.tsx';
export { Spotlight } from './Spotlight.tsx';
export type { Spot } from './types.ts';
