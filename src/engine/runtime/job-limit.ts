import { commands, type CommandTable } from '#engine/redis/index.ts';
import { LIMITS } from './limits.ts';

/** Returns an XADD that counts jobs. However a job is created, BullMQ writes an `added` event for it. */
export function limitJobs(onExceeded: () => void): CommandTable {
  const xadd = commands.xadd!;
  let jobs = 0;
  return {
    xadd: {
      ...xadd,
      run(context, args) {
        if (args[args.indexOf('event') + 1] === 'added' && ++jobs > LIMITS.jobs) onExceeded();
        return xadd.run(context, args);
      },
    },
  };
}
