import { testAttempts, type Edit } from '../testing/test-attempts.ts';
import { exercise } from './index.ts';

const newslettersWith = (options: string): Edit => ["'newsletter', { to }", `'newsletter', { to }, { ${options} }`];
const spaceOut = (ms: number): Edit[] => [
  ['const queue', 'let count = 0;\nconst queue'],
  newslettersWith(`delay: count++ * ${ms}`),
];

testAttempts(exercise, {
  symptom: /`ann` waited \d\d\.\d s/,
  wrong: {
    'a larger priority number': [/waited/, ['priority: 1', 'priority: 1000']],
    'no priorities': [/waited/, ['priority: 1', '']],
    'the same priority for both': [/waited/, newslettersWith('priority: 1')],
    'the priorities the wrong way round': [/waited/, ['priority: 1', 'priority: 10'], newslettersWith('priority: 1')],
    'last in, first out for everything': [/waited/, ['priority: 1', 'lifo: true'], newslettersWith('lifo: true')],
    'postponing the newsletters': [/3 of 34 emails/, newslettersWith('delay: 60_000')],
    'holding the newsletters until the resets are over': [/idle for/, newslettersWith('delay: 15_000')],
    'spacing the newsletters a little': [/waited/, ...spaceOut(300)],
    'spacing the newsletters to match the mailer': [/idle for/, ...spaceOut(900)],
    'dropping the backlog': [/got none/, ["await queue.add('reset'", "await queue.drain(); await queue.add('reset'"]],
  },
  sound: {
    'last in, first out for resets': [['priority: 1', 'lifo: true']],
    'a priority for newsletters only': [['priority: 1', ''], newslettersWith('priority: 1')],
    'the next priority down': [newslettersWith('priority: 2')],
  },
});
