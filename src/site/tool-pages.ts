/** Frontmatter of the pages in `src/pages/` that appear in the navigation, by file name. */
export const TOOL_PAGES = {
  review: {
    title: 'Review',
    description: 'Test what you have learned about Redis sorted sets and job queues with questions from the lessons.',
    claim: 'Check what you remember. Answer the questions again, some with new numbers.',
    // Directly after the last lesson.
    order: 0,
  },
  score: {
    title: 'Write the score',
    description:
      'Design a Redis sorted set’s score formula in seven levels, or check your own formula for ties, rounding and jobs in the wrong order.',
    claim: 'Type one formula. We look for two jobs that break it.',
    order: 0.5,
  },
  build: {
    title: 'Build a queue',
    description:
      'Write your own delayed priority queue on Redis from scratch, without BullMQ, and watch the race or the crash that breaks your code.',
    claim: 'Write a queue in six steps. We look for the race or the crash that breaks it.',
    order: 1,
  },
  'on-call': {
    title: 'On call',
    description:
      'Six BullMQ incidents to diagnose. Read the logs, examine the keys in Redis, name the cause and fix the code.',
    claim: 'Something is wrong with a queue. Find out what, and fix it.',
    order: 2,
  },
  finish: {
    title: 'What you can do now',
    description: 'The end of the course: what you have read, what you have passed and the queue that you wrote.',
    claim: 'See what you have read and passed, what is left, and the queue that you wrote.',
    order: 3,
  },
  lab: {
    title: 'Lab',
    description:
      'Run your own BullMQ code in the browser on a virtual clock, add faults and follow every job on a timeline.',
    claim: 'Run your own BullMQ code on a virtual clock and follow every job.',
    order: 19,
  },
  playground: {
    title: 'Playground',
    description: 'Run redis-cli commands against an in-browser Redis simulator and watch the keys change.',
    claim: 'Type commands as you would in redis-cli and watch the keys change.',
    order: 20,
  },
  inspect: {
    title: 'Inspect a queue',
    description:
      'Find out why a BullMQ queue is stuck: run one read-only command and paste its output for a diagnosis.',
    claim: 'Run one command to find out why a BullMQ queue is stuck.',
    order: 30,
  },
} as const;
