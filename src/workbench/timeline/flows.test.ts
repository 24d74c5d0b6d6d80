import { expect, test } from 'vitest';
import { jobLabel } from '#engine/runtime/explain/labels.ts';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { arrangeJobs } from './flows.ts';

test('lists children under their parent, with short labels', async () => {
  const { result } = await runProgram([
    `const node = (name, children) => ({ name, queueName: 'mail', children });
    const { job } = await new FlowProducer(options).add(node('book', [node('pages', [node('ink')]), node('cover')]));
    await add();
    await queue.add('index', {}, { parent: { id: job.id, queue: job.queueQualifiedName } });`,
  ]);
  const nodes = arrangeJobs(result.record.jobs);
  expect(nodes.map(({ job, parent, depth }) => [job.name, parent?.name, depth])).toEqual([
    ['book', undefined, 0],
    ['pages', 'book', 1],
    ['ink', 'pages', 2],
    ['cover', 'book', 1],
    ['index', 'book', 1],
    ['email', undefined, 0],
  ]);
  expect(jobLabel(nodes[0]!.job)).toMatch(/^book #[\da-f]{4}$/);
});
