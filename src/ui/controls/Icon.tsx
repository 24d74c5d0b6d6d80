import { memo, type ReactNode } from 'react';
import './controls.css';

/** Outlines on a 16 px grid. */
const PATHS = {
  add: 'M8 3v10M3 8h10',
  back: 'M10 3 5 8l5 5',
  close: 'm4 4 8 8m0-8-8 8',
  edit: 'M5 13V3M2.5 5.5 5 3l2.5 2.5M11 3v10m-2.5-2.5L11 13l2.5-2.5',
  forward: 'm6 3 5 5-5 5',
  log: 'm3 4 4 4-4 4m6 0h4',
  look: 'M7 11a4 4 0 1 0 0-8 4 4 0 0 0 0 8zm3-1 3.5 3.5',
  options: 'M2 5h12M2 11h12M5.5 3v4m5 2v4',
  pause: 'M5.5 3v10m5-10v10',
  play: 'M5 3v10l8-5z',
  replay: 'M11 1.5 13.5 4 11 6.5M13 4H5a2.5 2.5 0 0 0-2.5 2.5V7M5 14.5 2.5 12 5 9.5M3 12h8a2.5 2.5 0 0 0 2.5-2.5V9',
  reset: 'M3 2.5V6h3.5M3.2 6A5.2 5.2 0 1 1 3 9.5',
} as const;

export const Icon = memo(function Icon({ name }: { readonly name: keyof typeof PATHS }): ReactNode {
  return (
    <svg className="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} fill={name === 'play' ? 'currentcolor' : 'none'} />
    </svg>
  );
});
