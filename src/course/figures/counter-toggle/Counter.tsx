import { Button } from '#ui/controls/index.ts';
import { Item, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface CounterProps extends Rect {
  readonly isOn: boolean;
  /** The last number that it handed out. */
  readonly value: number;
  /** Leave it out to draw the machine without a switch. */
  readonly onChange: ((isOn: boolean) => void) | undefined;
}

/** Scrolls the drawing and its caption into view if they are cut off. An observer can detect that in an embed too. */
function revealDrawing(button: Element): void {
  const headerBottom = document.querySelector('.masthead')?.getBoundingClientRect().bottom ?? 0;
  const observer = new IntersectionObserver(([control, view]) => {
    observer.disconnect();
    const isCutOff = view!.intersectionRatio < 0.99 || view!.boundingClientRect.top < headerBottom;
    // An early press is repeated after hydration, when the reader may have scrolled away from the switch.
    if (isCutOff && control!.isIntersecting) view!.target.scrollIntoView({ block: 'nearest' });
  });
  for (const element of [button, button.closest('.card-view')!]) observer.observe(element);
}

/** The machine that stamps the jobs. Its switch is for pointers only, because the card has the same one. */
export function Counter({ isOn, value, onChange, ...box }: CounterProps): ReactNode {
  const face = (
    <>
      INCR
      <b className="counter-display">{isOn ? value : 'off'}</b>
    </>
  );
  return (
    <>
      <Item
        {...box}
        className={box.height > 100 ? 'incr-counter is-large' : 'incr-counter'}
        tone={isOn ? 'arrival' : 'muted'}
      >
        {onChange ? (
          <Button
            role="switch"
            aria-checked={isOn}
            aria-hidden
            tabIndex={-1}
            onMouseDown={(event) => event.preventDefault()}
            onClick={({ currentTarget }) => {
              if (!currentTarget.closest('[data-dock]')) revealDrawing(currentTarget);
              onChange(!isOn);
            }}
          >
            {face}
            <span className="switch-track" />
          </Button>
        ) : (
          <div aria-hidden="true">{face}</div>
        )}
      </Item>
      {isOn && <p className="visually-hidden">The counter is at {value}.</p>}
    </>
  );
}
