import { commands } from './commands/index.ts';
import { Simulator, type SimulatorOptions } from './simulator.ts';

/** Options for {@link Redis}. Any `commands` are added to the built-in ones. */
export type RedisOptions = Partial<SimulatorOptions>;

/** An in-memory Redis with every built-in command, plus any extra ones such as scripting. */
export class Redis extends Simulator {
  constructor(options: RedisOptions = {}) {
    super({ ...options, commands: { ...commands, ...options.commands } });
  }
}
