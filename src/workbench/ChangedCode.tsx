import { CodeLines } from '#ui/CodeLines.tsx';
import type { ReactNode } from 'react';

interface ChangedCodeProps {
  readonly source: string;
  readonly before: string;
}

/** Shows code, and highlights the lines that `before` does not have. */
export function ChangedCode({ source, before }: ChangedCodeProps): ReactNode {
  const original = new Set(before.split('\n'));
  return (
    <pre translate="no">
      <CodeLines source={source} renderLine={(line) => (original.has(line) ? line : <ins>{line}</ins>)} />
    </pre>
  );
}
