import { Fragment, type ReactNode, type Ref } from 'react';
import { withBase } from '#lib/base-path.ts';
import { Prose } from '#ui/Prose.tsx';
import { TwoSets } from './steps/priority/TwoSets.tsx';
import type { Block, Step } from './steps/step.ts';

export function Task({ step, ref }: { readonly step: Step; readonly ref: Ref<HTMLHeadingElement> }): ReactNode {
  const { title, task, sections } = step;
  const lesson = step.coreLesson ?? step.lesson;
  return (
    <div className="build-task">
      <header>
        <h2 ref={ref} tabIndex={-1}>
          {title}
        </h2>
        <a href={withBase(lesson.url)}>Lesson: {lesson.title}</a>
      </header>
      <Blocks blocks={task} />
      {sections && <Sections sections={sections} />}
    </div>
  );
}

function Sections({ sections }: Required<Pick<Step, 'sections'>>): ReactNode {
  return (
    <div className="build-sections">
      {sections.map(({ title, blocks, background }) => (
        <Fragment key={title}>
          <section>
            <h3>
              <Prose text={title} />
            </h3>
            <Blocks blocks={blocks} />
          </section>
          {background && (
            <details>
              <summary>{background.title}</summary>
              <Blocks blocks={background.blocks} />
            </details>
          )}
        </Fragment>
      ))}
    </div>
  );
}

function Blocks({ blocks }: { readonly blocks: readonly Block[] }): ReactNode {
  return blocks.map((block) =>
    typeof block === 'string' ? (
      <p key={block}>
        <Prose text={block} />
      </p>
    ) : 'picture' in block ? (
      <TwoSets key={block.picture} />
    ) : (
      <pre key={block.code} translate="no">
        {block.code}
      </pre>
    ),
  );
}
