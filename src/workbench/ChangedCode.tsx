import type { ReactNode } from 'react';

interface ChangedCodeProps {
  readonly source: string;
  readonly before: string;
}

/** Shows code, and highlights the lines that `before` does not have. */
export function ChangedCode({ source, before }: ChangedCodeProps): ReactNode {
  const original = new Set(before.split(/^/m));
  return (
    <pre translate="no">
      {/* oxlint-disable-next-line react/no-array-index-key -- lines repeat, and are never reordered */}
      {source.split(/^/m).map((line, index) => (original.has(line) ? line : <ins key={index}>{line}</ins>))}
    </pre>
  );
}
