import type { ReactNode } from 'react';
import { useEntrance, useIsUnderway } from './use-landed.ts';

interface TraceProps {
  /** Waits for the landing, because the job still has to pass this point. */
  readonly isOnRoute?: boolean;
  readonly children: ReactNode;
}

/** Something that a move leaves behind. It fades in once whatever made it has had time to get out of the way. */
export function Trace({ isOnRoute, children }: TraceProps): ReactNode {
  const entrance = useEntrance();
  const isEarly = useIsUnderway(isOnRoute ? entrance : undefined);
  return (
    <div className={entrance && !isOnRoute ? 'trace is-new' : 'trace'} style={isEarly ? { opacity: 0 } : undefined}>
      {children}
    </div>
  );
}
