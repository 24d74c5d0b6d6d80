import { useState, type ReactNode } from 'react';
import { useStage } from '../stage-context.ts';

/** Something that a move leaves behind. It fades in once whatever made it has had time to get out of the way. */
export function Trace({ children }: { readonly children: ReactNode }): ReactNode {
  const { canAnimate } = useStage();
  const [isNew] = useState(canAnimate);
  return <div className={isNew ? 'trace is-new' : 'trace'}>{children}</div>;
}
