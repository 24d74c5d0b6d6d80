import type { ReactNode, Ref } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import { Prose } from '#ui/Prose.tsx';
import type { Block, Step } from './steps/step.ts';

export function Task({ step, ref }: { readonly step: Step; readonly ref: Ref<HTMLHeadingElement> }): ReactNode {
  const { name, title, task, background } = step;
  return (
    <div className="build-task">
      <h2 ref={ref} tabIndex={-1}>
        {title}
      </h2>
      <Blocks blocks={task} />
      {background && (
        <details key={name}>
          <summary>{background.title}</summary>
          <Blocks blocks={background.blocks} />
        </details>
      )}
    </div>
  );
}

interface HelpProps {
  readonly step: Step;
  /** Our code before this step, against which the solution's changes are marked. */
  readonly before: string;
  readonly onUseSolution: () => void;
}

export function Help({ step: { hints, solution, explanation }, before, onUseSolution }: HelpProps): ReactNode {
  const original = new Set(before.split(/^/m));
  return (
    <div className="exercise-help build-help">
      {hints.map((hint, index) => (
        <details key={hint}>
          <summary>Hint {index + 1}</summary>
          <Blocks blocks={[hint]} />
        </details>
      ))}
      <details>
        <summary>Solution</summary>
        <Blocks blocks={[explanation]} />
        <pre translate="no">
          {/* oxlint-disable-next-line react/no-array-index-key -- lines repeat, and are never reordered */}
          {solution.split(/^/m).map((line, index) => (original.has(line) ? line : <ins key={index}>{line}</ins>))}
        </pre>
        <Button onClick={onUseSolution}>Open this solution</Button>
      </details>
    </div>
  );
}

function Blocks({ blocks }: { readonly blocks: readonly Block[] }): ReactNode {
  return blocks.map((block) =>
    typeof block === 'string' ? (
      <p key={block}>
        <Prose text={block} />
      </p>
    ) : (
      <pre key={block.code} translate="no">
        {block.code}
      </pre>
    ),
  );
}
