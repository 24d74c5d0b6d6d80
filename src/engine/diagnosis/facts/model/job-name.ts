import { toText } from '#engine/redis/index.ts';
import { memberName } from '../../format.ts';
import { parseJson } from './job-fields.ts';

type Payload = Readonly<Record<string, unknown>>;

/** A display name for a member. A JSON payload is named by its class and id. */
export function jobName(member: string): string {
  const job = parsePayload(member);
  if (!job) return memberName(member);
  const headers = job['headers'] as Payload | undefined;
  const [argument] = Array.isArray(job['args']) ? (job['args'] as (Payload | null)[]) : [];
  // Rails wraps every job in the same adapter class.
  const railsClass = job['wrapped'] ?? argument?.['job_class'];
  const kind = railsClass ?? job['class'] ?? job['jobtype'] ?? job['displayName'] ?? job['name'] ?? headers?.['task'];
  const id = job['jid'] ?? job['uuid'] ?? job['id'] ?? headers?.['id'];
  return [kind, id].filter((word) => typeof word === 'string').join(' ') || memberName(member);
}

function parsePayload(member: string): Payload | undefined {
  return member.startsWith('{') ? (parseJson(toText(member)) as Payload | undefined) : undefined;
}

/** Returns the `name:jobId` of an older repeat key, which has the form `name:jobId:endDate:tz:pattern`. */
export const repeatedJob = (key: string): string | undefined => /^([^:]+:[^:]*):\d*:[^:]*:[\d*][^:]*$/.exec(key)?.[1];
