import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';

/** What the tests were measured on, for the page “Measured on”. */
export interface Measured {
  /** With its version: `Redis 7.0.15`. */
  readonly server: string;
  /** Its version. */
  readonly bullmq: string;
  readonly date: string;
  /** How many commands the server answered, to two digits. */
  readonly commands: number;
}

/** Written by {@link keepMeasured} alone. */
const FILE = 'src/site/build/measured.json';

/** Notes for the test run that this process is part of, if it is of one, how many commands a real server has answered. */
export function noteAnswers(server: string, commands: number): void {
  if (process.env.ANSWERS) appendFileSync(process.env.ANSWERS, `${commands} ${server}\n`);
}

/**
 * Keeps with the project what a test run has measured, if that is anything new.
 * @param notes the file in which {@link noteAnswers} has left its lines
 */
export function keepMeasured(notes: string, bullmq: string): void {
  const before = existsSync(FILE) ? (JSON.parse(readFileSync(FILE, 'utf8')) as Measured[]) : [];
  const after = update(before, readFileSync(notes, 'utf8'), bullmq, new Date().toISOString().slice(0, 10));
  if (after !== before) writeFileSync(FILE, `${JSON.stringify(after, null, 2)}\n`);
}

/**
 * The newest measurement on each server. Random tests and tests that wait do not send the same number of commands twice, so
 * a run with the same versions and about as many is nothing new: it gives back what was there.
 */
export function update(before: readonly Measured[], notes: string, bullmq: string, date: string): readonly Measured[] {
  const answered = new Map<string, number>();
  for (const [, commands, server = ''] of notes.matchAll(/^(\d+) (.+)$/gm))
    answered.set(server, (answered.get(server) ?? 0) + Number(commands));
  return [...answered].reduce((measured, [server, exactly]) => {
    const last = measured.find((entry) => entry.server === server);
    if (last?.bullmq === bullmq && Math.abs(exactly / last.commands - 1) < 0.2) return measured;
    const entry = { server, bullmq, date, commands: Number(exactly.toPrecision(2)) };
    return [entry, ...measured.filter((other) => other !== last)];
  }, before);
}
