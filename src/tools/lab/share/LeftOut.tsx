import type { ReactNode } from 'react';
import { Prose } from '#ui/Prose.tsx';
import type { Omission } from './prepare-files.ts';

/** Says what a link to a program leaves out, and that it includes everything else. */
export function LeftOut({ omissions }: { readonly omissions: readonly Omission[] }): ReactNode {
  if (omissions.length === 0) return <p>The link includes all of your code, so check it for secrets.</p>;
  return (
    <p style={{ overflowWrap: 'anywhere' }}>
      {omissions.map(({ file, what }, index) => (
        <span key={file}>
          From <code>{file}</code>, {index === 0 ? 'the link' : 'it'} leaves out <Prose text={what} />.{' '}
        </span>
      ))}
      {omissions.some(({ canChangeRun }) => canChangeRun) && 'The run can differ if the code depends on those values. '}
      The rest of your code is included, so check it for other secrets.
    </p>
  );
}
