import { expectNone, formatSecondsUp, patch, type LessonExercise } from '../exercise.ts';
import { supervise } from '../supervise.ts';
import starter from './api.js?raw';
import harness from './mailer.js?raw';

interface Email {
  readonly kind: 'newsletter' | 'reset';
  readonly to: string;
  /** Time from the request to each send, in ms. */
  readonly waits: readonly number[];
}

interface Report {
  readonly emails: readonly Email[];
  /** How long the mailer had nothing to send although an email had been requested, in ms. */
  readonly idle: number;
}

const API = { file: 'api.js', list: 'requests' };

export const exercise: LessonExercise<Report> = {
  title: 'The reset email waits behind newsletters',
  symptom:
    'Password resets have priority 1, but customers still don’t get theirs until the last newsletter has gone out.',
  conditions: 'The check may restart your code between requests.',
  goals: [
    'Have the mailer start each reset within 2 seconds of its request.',
    'Send every email exactly once, within 30 seconds.',
    'Don’t hold the newsletters back. While there are emails to send, the mailer may be idle for at most 1 second in total.',
  ],
  hints: [
    'Select a `reset` job in the timeline. What priority did the jobs ahead of it have?',
    'Jobs without a priority go on the wait list, and the worker empties that list before it looks at the prioritized set.',
  ],
  starter: { name: 'api.js', source: starter },
  solution: patch(starter, ["'newsletter', { to }", "'newsletter', { to }, { priority: 10 }"]),
  explanation:
    'A job with no priority runs before any job that has one. Giving newsletters priority 10 puts both kinds in the same sorted set, where the resets have the smaller scores.',
  harness: { name: 'mailer.js', source: harness },
  trials: [
    { seed: 1, duration: 31_000, files: supervise(API) },
    { seed: 2, duration: 31_000, conditions: 'with restarts', files: supervise({ ...API, hasRestarts: true }) },
    {
      seed: 3,
      duration: 31_000,
      conditions: 'with ten times the newsletters',
      files: supervise({ ...API, scale: 10 }),
    },
  ],
  coverage:
    'A burst of 25 newsletters and one of 250, and a restart before each reset. We didn’t crash your code in the middle of a request.',
  judge: ({ emails, idle }) => [
    ...emails
      .filter(({ kind }) => kind === 'reset')
      .map(({ to, waits: [wait] }) => ({
        passed: wait !== undefined && wait <= 2000,
        text: `The reset for \`${to}\` ${wait === undefined ? 'was never sent' : `waited ${formatSecondsUp(wait)}`}.`,
      })),
    expectNone(
      emails.filter(({ waits }) => waits.length !== 1),
      `All ${emails.length} emails were sent once.`,
      ({ to, waits }, count) =>
        `After 30 s, ${emails.length - count} of ${emails.length} emails had been sent exactly once. \`${to}\` got ${waits.length || 'none'}.`,
    ),
    {
      passed: idle <= 1000,
      text:
        idle <= 1000
          ? 'The mailer was not kept waiting.'
          : `The mailer was idle for ${formatSecondsUp(idle)} while there were emails to send.`,
    },
  ],
};
