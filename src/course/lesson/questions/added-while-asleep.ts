import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** How late a job is that is added while a worker sleeps until the head is due, or for a longest sleep. */
export const addedWhileAsleep: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const [first, second, added] = some(3, TASK_IDS) as [string, string, string];
  const [head, longest] = [between(4, 12) * 5, between(4, 12) * 5];
  const due = between(1, 3) * 5;
  const wakes = Math.min(head, longest);
  const reason = head === wakes ? `\`${first}\` is due` : 'it reaches its sleep limit';
  return {
    kind: 'number',
    prompt: `Scores are due times in seconds. At time 0, a worker goes to sleep until the first job is due, or for ${longest} s if that is sooner. A producer then adds \`${added}\`, due at ${due} s, without waking the worker. How many seconds late does \`${added}\` start?`,
    given: [['ZADD', 'delayed', head, first, head + between(5, 60), second]],
    label: 'Seconds late',
    answer(send) {
      send('ZRANGE', 'delayed', 0, 0, 'WITHSCORES');
      send('ZADD', 'delayed', due, added);
      const [, earliest] = elements(send('ZRANGEBYSCORE', 'delayed', '-inf', wakes, 'WITHSCORES'));
      return [String(wakes - Number(earliest))];
    },
    why: `The worker wakes at ${wakes} s, when ${reason}. \`${added}\` has been due since ${due} s.`,
  };
};
