import { commands } from './commands/index.ts';
import { Simulator, type SimulatorOptions } from './simulator.ts';

/** An in-memory Redis with every built-in command, plus any extra ones such as scripting. */
export class Redis extends Simulator {
  constructor(options: Partial<SimulatorOptions> = {}) {
    super({ ...options, commands: { ...commands, ...options.commands } });
  }
}
