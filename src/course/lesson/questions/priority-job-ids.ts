/** Job ids that no priority figure uses, so a question can't be mistaken for one about the figure beside it. */
export const PRIORITY_JOB_IDS = [
  'avatar',
  'cleanup',
  'payout',
  'reindex',
  'sitemap',
  'thumbnail',
  'upload',
  'webhook',
] as const;
