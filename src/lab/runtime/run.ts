import { Scripting } from '#lua/index.ts';
import { seededRandom } from '#redis/numbers/random.ts';
import { channelCommands } from '#redis/server/channel-commands.ts';
import { Server } from '#redis/server/server.ts';
import { RecordingRedis } from '../record/recording-redis.ts';
import { permissiveCommands } from './connection-commands.ts';
import { openHost, runExclusively } from './host.ts';
import { limitJobs } from './job-limit.ts';
import { LIMITS } from './limits.ts';
import { Output } from './output.ts';
import { ProcessTable } from './process-table.ts';
import type { ConsoleLine, RunResult } from './run-result.ts';
import type { RunSpec } from './run-spec.ts';
import { Scheduler } from './scheduler.ts';
import { validateSpec } from './validate-spec.ts';
import type { Network, VirtualProcess, World } from './virtual-process.ts';

export interface RunOptions {
  readonly onLine?: ((line: ConsoleLine) => void) | undefined;
  /** Called now and then with the virtual ms since the start. */
  readonly onProgress?: ((at: number) => void) | undefined;
}

const MAX_SCRIPT_UNITS = 50_000_000;
const TURNS_PER_PROGRESS = 500;

/**
 * Runs programs against an empty simulator on a virtual clock. This evaluates their code and is not a sandbox.
 * Rejects if the spec is invalid. The programs' own errors are part of the result.
 */
export function run(spec: RunSpec, options: RunOptions = {}): Promise<RunResult> {
  return runExclusively(() => simulate(validateSpec(spec), options));
}

async function simulate(spec: RunSpec, { onLine, onProgress }: RunOptions): Promise<RunResult> {
  const scheduler = new Scheduler();
  const output = new Output(onLine);
  const now = (): number => spec.startTime + scheduler.now;
  const commands = {
    ...new Scripting({ maxUnits: MAX_SCRIPT_UNITS }).commands,
    ...limitJobs(() => output.reportLimit('jobs', { at: scheduler.now })),
  };
  const redis = new RecordingRedis({ now, startTime: spec.startTime, random: seededRandom(spec.seed), commands });
  const server = new Server(
    redis,
    { now, schedule: (ms, callback) => scheduler.schedule(scheduler.now + ms, callback) },
    { commands: { ...channelCommands, ...permissiveCommands } },
  );
  const world = { spec, scheduler, network: createNetwork(server, redis), output };
  const table = new ProcessTable(world, spec);
  await runUntilDone({ ...world, redis }, table, onProgress);
  for (const process of table.processes) process.flushOutput();
  return {
    lines: output.lines,
    errors: output.errors,
    endedAt: scheduler.now,
    record: redis.record,
    processes: table.processes.map(({ name, startedAt, endedAt }) => ({
      name,
      startedAt,
      ...(endedAt !== undefined && { endedAt }),
    })),
  };
}

/** Tells the record which process each request came from. */
function createNetwork(server: Server, redis: RecordingRedis): Network {
  return {
    latency: 1,
    connect(client) {
      const connection = server.connect(client);
      return {
        receive(bytes) {
          redis.process = client.address;
          connection.receive(bytes);
        },
        close: () => connection.close(),
      };
    },
  };
}

async function runUntilDone(
  { spec, scheduler, redis, output }: World & { readonly spec: RunSpec; readonly redis: RecordingRedis },
  table: ProcessTable,
  onProgress: RunOptions['onProgress'],
): Promise<void> {
  let current: VirtualProcess | undefined;
  let turns = 0;
  const host = openHost((reason, promise) => current?.handleRejection(reason, promise));
  try {
    while (!output.hasReachedLimit && !table.isFinished) {
      const next = table.processes.find((process) => process.isRunnable);
      if (next) {
        current = next;
        // oxlint-disable-next-line no-await-in-loop -- only one process runs at a time
        await next.runTurn(host);
        turns += 1;
        if (turns % TURNS_PER_PROGRESS === 0) onProgress?.(scheduler.now);
        if (turns > LIMITS.turns) output.reportLimit('turns', { at: scheduler.now });
      } else if (scheduler.nextTime <= spec.duration) {
        scheduler.advance();
        if (redis.db.names.size > LIMITS.keys) output.reportLimit('keys', { at: scheduler.now });
      } else {
        scheduler.now = spec.duration;
        break;
      }
    }
  } finally {
    for (const { meter } of table.processes) meter.isHalted = true;
    host.close();
  }
}
