import { reasoning } from './reasoning.ts';

export const WORKSHOP = {
  'urgent-retry-waits': reasoning({
    prompt:
      'A job that sends a login code has priority 1 and a backoff of 2 seconds. It fails once, and its retry doesn’t start for ten minutes. All that time, the workers are busy sending receipts, which keep arriving and have no priority. Which change would have let the retry start on time?',
    answer: 'Give the receipts a priority, such as 10.',
    why: 'The retry was promoted to `prioritized` after 2 seconds. Workers only look there when `wait` is empty, and the receipts keep `wait` full. With a priority of their own, new receipts queue behind the login code.',
    mistakes: {
      'Shorten the backoff to 200 milliseconds.':
        'The backoff ended after 2 seconds. The ten minutes were spent waiting behind other jobs.',
      'Call `promote()` on the login code when it fails.':
        'That only ends the backoff early. The job still goes to `prioritized`, behind everything in `wait`.',
      'Set the priority again, because a retry loses it.':
        'A retry keeps its priority. It only gets a new position among the jobs with the same priority.',
    },
  }),
};
