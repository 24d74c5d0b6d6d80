/** A card's short name and the problem that it explains, by URL. Any other module shows its title and claim. */
export const BLURBS: Readonly<Record<string, { readonly name: string; readonly problem: string }>> = {
  '/basics/': { name: 'Introduction', problem: 'What is a sorted set, and how does it pick the next job?' },
  '/r4-01/': { name: 'Delayed jobs', problem: 'A reminder was due six minutes ago and still hasn’t been sent.' },
  '/r4-02/': { name: 'Schedulers', problem: 'An hourly report stopped running, but its schedule is still listed.' },
  '/r4-03/': { name: 'Priorities', problem: 'The job with the highest priority number ran last.' },
  '/r4-04/': { name: 'Retries and backoff', problem: 'A thousand jobs failed, then all retried at the same moment.' },
  '/r4-05/': { name: 'Leaderboards', problem: 'The top player opened “players around me” and got an empty list.' },
  '/r4-06/': { name: 'Workshop', problem: 'One queue has to handle delays, priorities and retries together.' },
  '/production/': {
    name: 'Queues in production',
    problem: 'Jobs stall on every deploy, and Redis is running out of memory.',
  },
};
