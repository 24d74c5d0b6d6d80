import type { ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { useAsync } from './use-async.ts';
import type { PageInput } from './use-input.ts';
import { exportAs } from './worker-client.ts';

/** Links to the input’s keys, if it has any. They are for the reader’s own use, so they are never redacted. */
export function OpenInPlayground({ input }: { readonly input: PageInput }): ReactNode {
  const session = useAsync(() => exportAs('session', { input, isRedacted: false }));
  if (!session) return null;
  if (session instanceof Error) return <p role="alert">The playground link could not be created.</p>;
  return (
    <p className="to-playground">
      <a href={`${withBase('/playground/')}#${session}`}>Open in playground</a> to try commands on{' '}
      {input.source === 'link' ? 'this data' : 'the unredacted data'}.
    </p>
  );
}
