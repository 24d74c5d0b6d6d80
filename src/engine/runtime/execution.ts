/** Runs programs on a virtual clock. This is a second entry point because it includes BullMQ and a compiler. */
export { permissiveCommands } from './connection-commands.ts';
export { evaluateProgram } from './evaluate.ts';
export { openHost, runExclusively, type Host } from './host.ts';
export { loadLibraries, type Libraries } from './libraries.ts';
export { createBuiltins } from './node/builtins.ts';
export { createGlobals, type Globals } from './node/globals.ts';
export { createRequire } from './node/require.ts';
export { Output } from './output.ts';
export { run, type RunOptions } from './run.ts';
export { Scheduler } from './scheduler.ts';
export { callingLine, lineInStack } from './stack.ts';
export { VirtualProcess, type Network, type World } from './virtual-process.ts';
