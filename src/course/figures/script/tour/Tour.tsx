import type { ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Stage } from '#ui/drawing/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { Drawing, type DrawingProps } from './Drawing.tsx';
import { stageHeight } from './layout.ts';
import './tour.css';

interface TourProps extends DrawingProps {
  readonly onSelect: (stop: number) => void;
}

/** One stop at a time: the keys, what the script has done to them so far, and its current statement. */
export function Tour({ onSelect, ...drawing }: TourProps): ReactNode {
  const { walkthrough, stops, current, stop } = drawing;
  return (
    <>
      <div className="tour-header">
        <div role="group" aria-label="Stops">
          {stops.map(({ title }, index) => (
            <Button
              key={title}
              aria-label={`Stop ${index + 1}: ${title}`}
              aria-current={index === current ? 'step' : undefined}
              onClick={() => index !== current && onSelect(index)}
            >
              {index + 1}
            </Button>
          ))}
        </div>
        <b>{stop.title}</b>
      </div>
      <Stage height={stageHeight(walkthrough.tour)}>{() => <Drawing {...drawing} />}</Stage>
      <ol className="tour-printed">
        {stops.map(({ title, text }) => (
          <li key={title}>
            <Prose text={text} />
          </li>
        ))}
      </ol>
    </>
  );
}
