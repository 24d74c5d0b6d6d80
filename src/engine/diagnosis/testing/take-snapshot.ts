import { toBytes, toText, type Reply } from '#engine/redis/index.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { parseInput } from '../parse/input.ts';
import { extractSnapshots } from '../parse/snapshot.ts';
import { diagnoseInput } from '../pipeline.ts';
import { SNAPSHOT_SCRIPT, snapshotKey } from '../snapshot/command.ts';
import type { Snapshot } from '../snapshot/schema.ts';

/** @throws {Error} with the output, if it holds no snapshot */
export function parseSnapshot(output: string): Snapshot {
  const { snapshots, problems } = extractSnapshots(output);
  if (!snapshots[0]) throw new Error(`${problems[0]?.message ?? 'No snapshot.'}\n${output}`);
  return snapshots[0];
}

export const diagnoseSnapshot = (snapshot: Snapshot): readonly Diagnosis[] =>
  diagnoseInput({ ...parseInput(''), snapshots: [snapshot] }, 0).subjects[0]!.diagnoses;

/** Runs the snapshot script on a real or simulated server. */
export async function takeSnapshot(
  server: { call(...words: string[]): Reply | Promise<Reply> },
  name = 'mail',
  prefix = 'emq',
): Promise<Snapshot> {
  const reply = await server.call('EVAL', SNAPSHOT_SCRIPT, '1', toBytes(snapshotKey({ name, prefix })));
  return parseSnapshot(typeof reply === 'string' ? toText(reply) : JSON.stringify(reply));
}
