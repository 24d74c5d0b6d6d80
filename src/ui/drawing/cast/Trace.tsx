import type { ReactNode } from 'react';
import { useEntrance } from './use-landed.ts';

/** Something that a move leaves behind. It fades in once whatever made it has had time to get out of the way. */
export function Trace({ children }: { readonly children: ReactNode }): ReactNode {
  return <div className={useEntrance() ? 'trace is-new' : 'trace'}>{children}</div>;
}
