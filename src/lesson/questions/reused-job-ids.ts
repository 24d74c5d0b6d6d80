import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';

const keyOf = (id: string): string => `bull:orders:${id}`;

export const reusedJobIds: QuestionMaker = (seed) => {
  const { between } = randomOf(seed);
  const completed = between(2, 4);
  const failed = between(2, 4);
  const first = between(10, 900);
  const ids = Array.from({ length: completed + failed }, (_, index) => `order-${first + index}`);
  const [option, removed] =
    seed % 2 === 1 ? ['removeOnComplete', ids.slice(0, completed)] : ['removeOnFail', ids.slice(completed)];
  return {
    kind: 'number',
    label: 'Jobs added',
    prompt: `You add ${ids.length} BullMQ jobs, each with its own \`jobId\` and \`${option}: true\`. After ${completed} have completed and ${failed} have failed, you add them all again with the same ids. How many are added this time?`,
    given: [],
    answer(send) {
      for (const id of ids) send('HSET', keyOf(id), 'name', 'pay');
      send('DEL', ...removed.map(keyOf));
      return [String(ids.length - Number(send('EXISTS', ...ids.map(keyOf))))];
    },
    why: `An id stays in use until its job is removed, and \`${option}\` removed only ${removed.length} of the jobs.`,
  };
};
