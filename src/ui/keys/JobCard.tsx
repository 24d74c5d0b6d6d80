import type { ReactNode } from 'react';
import './job-card.css';

/** `lost` also means failed. */
export type CardState = 'waiting' | 'due' | 'running' | 'finished' | 'lost';

interface JobCardProps {
  readonly state: CardState;
  /** The name in a `<b>`, and any detail in a `<span>` after it. */
  readonly children: ReactNode;
  /** One word on the top edge, such as `head`. It needs 14 px above the card. */
  readonly badge?: string | undefined;
}

/** A job in one of the tools, which show real data without faces. It fills its parent. */
export function JobCard({ state, badge, children }: JobCardProps): ReactNode {
  return (
    <div className="job-card" data-state={state}>
      {children}
      {badge && <small>{badge}</small>}
    </div>
  );
}
