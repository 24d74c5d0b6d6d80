import { type ReactNode, type Ref } from 'react';
import { withBase } from '#lib/base-path.ts';
import { rulesOfStep } from '#engine/checker/index.ts';
import { ExactRules } from '#practice/exercises/Rules.tsx';
import { CodeLines } from '#ui/CodeLines.tsx';
import { Prose } from '#ui/Prose.tsx';
import { TwoSets } from './steps/priority/TwoSets.tsx';
import type { Block, Step } from './steps/step.ts';

export function Task({ step, ref }: { readonly step: Step; readonly ref: Ref<HTMLHeadingElement> }): ReactNode {
  const { name, title, task, sections = [] } = step;
  const lesson = step.coreLesson ?? step.lesson;
  return (
    <div key={name} className="build-task">
      <header>
        <h2 ref={ref} tabIndex={-1}>
          {title}
        </h2>
        <a href={withBase(lesson.url)}>Lesson: {lesson.title}</a>
      </header>
      <Blocks blocks={task} />
      {sections.map((section) => (
        <details key={section.title}>
          <summary>
            <Prose text={section.title} />
          </summary>
          <Blocks blocks={section.blocks} />
        </details>
      ))}
      <ExactRules rules={rulesOfStep(name)} />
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
        <CodeLines source={block.code} />
      </pre>
    ),
  );
}
