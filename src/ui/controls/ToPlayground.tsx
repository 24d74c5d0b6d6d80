import { withBase } from '#lib/base-path.ts';
import type { ReactNode, SyntheticEvent } from 'react';

interface ToPlaygroundProps {
  /** Builds the session’s link text on demand. */
  readonly session: () => string;
}

/** A link that opens the current keys in the playground. */
export function ToPlayground({ session }: ToPlaygroundProps): ReactNode {
  // Before the browser follows the link, opens it in another tab, or offers to.
  const fill = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>): void => {
    currentTarget.hash = session();
  };
  return (
    <a className="to-playground" href={withBase('/playground/')} onClick={fill} onAuxClick={fill} onContextMenu={fill}>
      Open in playground
    </a>
  );
}
