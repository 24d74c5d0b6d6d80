import { DELAYED_JOBS } from './delayed-jobs.ts';
import { INTRODUCTION } from './introduction.ts';
import { LEADERBOARDS } from './leaderboards.ts';
import { PRIORITIES } from './priorities.ts';
import { PRODUCTION } from './production.ts';
import { RETRIES } from './retries.ts';
import { SCHEDULERS } from './schedulers.ts';
import { WORKSHOP } from './workshop.ts';

/** Each lesson's question about a cause or a fix, by name. */
export const REASONING = {
  ...INTRODUCTION,
  ...DELAYED_JOBS,
  ...SCHEDULERS,
  ...PRIORITIES,
  ...RETRIES,
  ...LEADERBOARDS,
  ...WORKSHOP,
  ...PRODUCTION,
};
