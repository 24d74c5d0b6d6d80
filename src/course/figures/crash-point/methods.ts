import type { Send } from '#engine/redis/index.ts';

export const JOB_ID = 'pay';
export const LEASE_SECONDS = 30;

export type MethodName = 'zrem' | 'lmove' | 'lease';

/** A way to take a job from a home-made queue. */
interface Method {
  /** Completes “Worker A claims the job …”. */
  readonly claimsBy: string;
  readonly add: (send: Send) => void;
  /** Whether there is a job to claim, for the methods that ask first. */
  readonly look?: (send: Send, now: number) => boolean;
  /** Returns whether it got the job. `now` is in seconds. */
  readonly claim: (send: Send, now: number) => boolean;
  readonly finish?: (send: Send) => void;
}

function hasDueJob(send: Send, now: number): boolean {
  return (send('ZRANGE', 'jobs', '-inf', now, 'BYSCORE') as string[]).includes(JOB_ID);
}

export const METHODS: Readonly<Record<MethodName, Method>> = {
  zrem: {
    claimsBy: 'by removing it from Redis',
    add: (send) => send('ZADD', 'jobs', 0, JOB_ID),
    look: hasDueJob,
    claim: (send) => send('ZREM', 'jobs', JOB_ID) === 1,
  },
  lmove: {
    claimsBy: 'by moving it to `active`',
    add: (send) => send('LPUSH', 'jobs', JOB_ID),
    claim: (send) => send('LMOVE', 'jobs', 'active', 'RIGHT', 'LEFT') === JOB_ID,
    finish: (send) => send('LREM', 'active', 1, JOB_ID),
  },
  lease: {
    claimsBy: `with a ${LEASE_SECONDS}-second lease`,
    add: (send) => send('ZADD', 'jobs', 0, JOB_ID),
    // These two workers never overlap. Concurrent workers would need both commands in one script.
    look: hasDueJob,
    claim: (send, now) => send('ZADD', 'jobs', 'XX', 'CH', now + LEASE_SECONDS, JOB_ID) === 1,
    finish: (send) => send('ZREM', 'jobs', JOB_ID),
  },
};
