import type { ReactNode, Ref } from 'react';
import { withBase } from '#lib/base-path.ts';
import { Prose } from '#ui/Prose.tsx';
import type { Block, Step } from './steps/step.ts';

export function Task({ step, ref }: { readonly step: Step; readonly ref: Ref<HTMLHeadingElement> }): ReactNode {
  const { name, title, task, background, lesson } = step;
  return (
    <div className="build-task">
      <header>
        <h2 ref={ref} tabIndex={-1}>
          {title}
        </h2>
        <a href={withBase(lesson.url)}>Lesson: {lesson.title}</a>
      </header>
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
