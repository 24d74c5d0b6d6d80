import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';

const running = new Set<Child>();
process.on('exit', () => running.forEach((child) => child.kill()));

/** A private server process, killed when this process exits. */
export class Child {
  /** Rejects with the server's output if it exits unexpectedly. Use it in `Promise.race`. */
  readonly died: Promise<never>;
  readonly #process: ChildProcessByStdio<null, Readable, Readable>;
  readonly #closed: Promise<unknown>;
  #printed = '';
  #stderr = '';
  #isStopped = false;

  /**
   * Starts a program.
   * @param ready matches its stdout once it is ready
   * @param env variables to add to this process's environment
   * @throws {Error} with its output, if it exits first
   */
  static async start(
    command: string,
    args: readonly string[],
    ready: RegExp,
    env: NodeJS.ProcessEnv = {},
  ): Promise<Child> {
    const child = new Child(command, args, env);
    const isReady = new Promise<void>((resolve) => {
      child.#process.stdout.on('data', () => ready.test(child.printed) && resolve());
    });
    await Promise.race([isReady, child.died]);
    return child;
  }

  private constructor(command: string, args: readonly string[], env: NodeJS.ProcessEnv) {
    this.#process = spawn(command, args, { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#process.stdout.setEncoding('utf8').on('data', (text: string) => (this.#printed += text));
    this.#process.stderr.setEncoding('utf8').on('data', (text: string) => (this.#stderr += text));
    this.#closed = once(this.#process, 'close');
    this.died = this.#closed.then(() => {
      const { signalCode, exitCode } = this.#process;
      // A requested stop is not a failure.
      if (this.#isStopped) return new Promise<never>(() => {});
      throw new Error(`${command} has ended (${signalCode ?? exitCode}):\n${this.#printed}${this.#stderr}`);
    });
    this.died.catch(() => {});

    running.add(this);
    this.#process.once('exit', () => running.delete(this));
  }

  /** Its stdout so far. */
  get printed(): string {
    return this.#printed;
  }

  /** Kills the process, which counts as an unexpected exit. */
  kill(): void {
    this.#process.kill();
  }

  /** Stops the process and resolves once it has exited. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.kill();
    await this.#closed;
  }
}
