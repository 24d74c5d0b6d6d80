import type { Libraries } from './libraries.ts';
import { observeCalls } from './observe-calls.ts';
import { blame, findPosition } from './position.ts';
import { captureStack } from './stack.ts';
import type { VirtualProcess } from './virtual-process.ts';

type Result = readonly [error: Error | null, reply?: unknown];

/** Blames an error reply on the line that sent its command, because the error's own stack only shows ioredis's parser. */
export function blameRefusedCommands(
  { Command, Pipeline, Redis }: Libraries['ioredis'],
  process: VirtualProcess,
): void {
  const origins = new WeakMap<object, { readonly stack: Error; readonly pausedLine: number }>();

  function blameCommand(error: unknown, command: object | undefined): void {
    const origin = command && origins.get(command);
    // BullMQ sends its commands after an `await`, and not every browser's stack reaches back past one.
    if (origin) blame(error, findPosition(process.world.spec.files, origin.stack) ?? origin.pausedLine);
  }

  // The constructor calls this. `sendCommand` would be too late for a pipeline's commands.
  observeCalls(Command.prototype, 'initPromise', (_, command) => {
    if (!origins.has(command)) origins.set(command, { stack: captureStack(), pausedLine: process.meter.pausedLine });
  });
  // Despite its name, this receives every error reply.
  observeCalls(Redis.prototype, 'handleReconnection', ([error, item]) =>
    blameCommand(error, (item as { command: object }).command),
  );
  // EXEC reports the errors of the commands before it.
  observeCalls(Pipeline.prototype, 'fillResult', (args, pipeline) => {
    const [[error, replies], index] = args as [Result, number];
    const commands = Reflect.get(pipeline, '_queue') as readonly { name: string }[];
    if (commands[index]?.name !== 'exec') return;
    const results = Reflect.get(pipeline, '_result') as readonly (Result | undefined)[];
    if (error) blameCommand(error, commands[results.findIndex((result) => result?.[0])]);
    else if (Array.isArray(replies))
      replies.forEach(
        (reply, at) => reply instanceof Error && blameCommand(reply, commands[index - replies.length + at]),
      );
  });
}
