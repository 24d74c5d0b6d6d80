import { Fragment, type CSSProperties, type ReactNode } from 'react';

/** The start of a part of a line, and the index just after it. */
export type Span = readonly [start: number, end: number];

interface CodeLinesProps {
  readonly source: string;
  /** Defaults to the line's text. */
  readonly renderLine?: (line: string) => ReactNode;
}

/** Renders code inside a `<pre>`, so that a wrapped line hangs under its own indent. The text is unchanged. */
export function CodeLines({ source, renderLine = String }: CodeLinesProps): ReactNode {
  return source.split('\n').map((line, index) => (
    // oxlint-disable-next-line react/no-array-index-key -- lines repeat, and are never reordered
    <Fragment key={index}>
      {index > 0 && '\n'}
      {line && (
        <span className="code-line" style={indentOf(line)}>
          {renderLine(line)}
        </span>
      )}
    </Fragment>
  ));
}

/** Returns the style that tells CSS how far a line is indented. */
export function indentOf(line: string): CSSProperties | undefined {
  const indent = line.search(/\S/);
  return indent > 0 ? ({ '--indent': `${indent}ch` } as CSSProperties) : undefined;
}

/** Renders a line so that it only wraps between the given parts. */
export function markUnbreakable(line: string, spans: readonly Span[]): ReactNode {
  return (
    <>
      {spans.map(([start, end], index) => (
        <Fragment key={start}>
          {line.slice(spans[index - 1]?.[1], start)}
          <span className="unbreakable">{line.slice(start, end)}</span>
          {line.charAt(end).trim() && <wbr />}
        </Fragment>
      ))}
      {line.slice(spans.at(-1)?.[1])}
    </>
  );
}
