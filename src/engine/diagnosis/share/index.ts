import type { PackedSet } from '#engine/queue/index.ts';
import { diagnoseInput } from '../pipeline.ts';
import { buildModel } from '../facts/model/paste-model.ts';
import type { ParsedInput } from '../parse/input.ts';
import { removeCredentials } from './credentials.ts';
import { toFragment } from './link.ts';
import { applyReadAs } from './read-as.ts';
import { redact } from './redact/index.ts';
import { formatReport } from './report.ts';
import { sessionOf } from './session.ts';
import { snapshotKeys } from './snapshot-keys.ts';
import { formatTranscript } from './transcript.ts';

export interface ShareRequest {
  /** A `session` is the fragment of a playground link, or empty if the input has no keys. */
  readonly what: 'link' | 'report' | 'paste' | 'session';
  readonly isRedacted: boolean;
  /** The site’s URL, without a trailing slash. */
  readonly site: string;
}

/**
 * Exports the input or its findings. Returns undefined if a link would be too long.
 * @param pastedAt in Unix ms
 */
export async function exportInput(
  input: ParsedInput,
  { what, isRedacted, site }: ShareRequest,
  pastedAt: number,
  readAs?: PackedSet,
): Promise<string | undefined> {
  const safe = removeCredentials(input);
  const chosen = { ...safe, paste: applyReadAs(safe.paste, readAs) };
  const shared = isRedacted ? redact(chosen) : chosen;
  if (what === 'session') return exportSession(shared, pastedAt);
  const transcript = formatTranscript(shared);
  if (what === 'paste') return transcript;
  if (what === 'report') return formatReport(diagnoseInput(shared, pastedAt), transcript, site, isRedacted);
  const fragment = await toFragment(transcript, pastedAt);
  return fragment && `${site}/inspect/#${fragment}`;
}

function exportSession({ snapshots, paste }: ParsedInput, pastedAt: number): string {
  const { keys, clock } = buildModel(paste);
  const sampled = snapshots.flatMap(snapshotKeys);
  const names = new Set(sampled.map(({ name }) => name));
  return sessionOf(
    [...sampled, ...keys.filter(({ name }) => !names.has(name))],
    snapshots.at(-1)?.now ?? clock?.time ?? pastedAt,
  );
}
