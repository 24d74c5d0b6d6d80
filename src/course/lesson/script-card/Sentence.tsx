import { Fragment, type ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { piecesOf } from '#lib/lua-pieces.ts';
import { JobBody } from '#ui/drawing/cast/JobBody.tsx';
import { parseMarkup, type Part, type Tone } from './markup.ts';

/* oxlint-disable react/no-array-index-key -- these are only rendered once, at build time */

function renderPart(part: Part): ReactNode {
  switch (part.kind) {
    case 'text':
      return part.text;
    case 'code':
      return <code translate="no">{part.text}</code>;
    case 'link':
      return <a href={part.path.startsWith('#') ? part.path : withBase(part.path)}>{part.text}</a>;
    case 'job':
      return (
        <span className="script-card-job">
          <JobBody state={part.state} />
          <code translate="no">{part.text}</code>
        </span>
      );
    default:
      return <span data-value={part.kind}>{part.text}</span>;
  }
}

/** Renders a sentence that is written in the card's markup. */
export function Sentence({ text }: { readonly text: string }): ReactNode {
  return parseMarkup(text).map((part, index) => <Fragment key={index}>{renderPart(part)}</Fragment>);
}

/** Lets a narrow card wrap code after a dot or an opening bracket, instead of inside a name. */
export function Breakable({ code }: { readonly code: string }): ReactNode {
  return code.split(/(?<=[.(])/).map((piece, index) => (
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {piece}
    </Fragment>
  ));
}

/** Renders a statement with syntax colours, and marks the pieces that hold a coloured value. */
export function Statement({
  code,
  tones,
}: {
  readonly code: string;
  readonly tones: Readonly<Record<string, Tone>>;
}): ReactNode {
  const names = Object.keys(tones).map((name) => name.replaceAll(/[^\w\s]/g, String.raw`\$&`));
  const marked = new RegExp(String.raw`(?<!\w)(${names.join('|') || '(?!)'})(?!\w)`);
  return piecesOf(code)
    .flatMap(({ kind, text }) => (kind === 'plain' ? text.split(marked) : [text]).map((part) => ({ kind, part })))
    .map(({ kind, part }, index) =>
      kind === 'plain' && !Object.hasOwn(tones, part) ? (
        <Breakable key={index} code={part} />
      ) : (
        <span key={index} data-syntax={kind} data-value={tones[part]}>
          {part}
        </span>
      ),
    );
}
