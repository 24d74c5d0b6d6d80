import { isBelievable } from '#engine/queue/index.ts';
import { repeatedJob } from '../../facts/model/job-fields.ts';
import { identifyJob } from '../../facts/model/other-systems.ts';
import type { Alias } from './aliases.ts';

const SCHEDULED_JOB = /^repeat:(.+):(\d{13})$/s;
/** BullMQ 4 keeps `0:` and a time in `wait` to wake workers. */
const LIST_MARKER = /^0:(?:0|[12]\d{12})$/;
const REPLACEMENT_CHARACTER = '\xef\xbf\xbd';
const JOB_CLASS = /"(?:class|jobtype|displayName)": ?"([^"]{1,200})"/;
const ID_FIELD = /^(?:jid|uuid|delivery_tag)$/;

/** Splits the id of a scheduler’s job, such as `repeat:digest:1706648460000`. */
export function parseScheduledId(id: string): { readonly scheduler: string; readonly time: number } | undefined {
  const [, scheduler, time] = SCHEDULED_JOB.exec(id) ?? [];
  return scheduler && isBelievable(Number(time)) ? { scheduler, time: Number(time) } : undefined;
}

/** Keeps repeat keys for the same job recognisable as duplicates. */
function aliasKey(id: string, aliasId: Alias): string {
  const job = repeatedJob(id);
  return job ? `${aliasId(`${job}:`)}::::*${aliasId(id)}` : aliasId(id);
}

/** Replaces an id or serialised job with an alias that has the structure the rules look for. */
export function redactId(id: string, aliasId: Alias, aliasName: Alias): string {
  if (LIST_MARKER.test(id)) return id;
  const scheduled = parseScheduledId(id);
  if (scheduled) return `repeat:${aliasKey(scheduled.scheduler, aliasId)}:${scheduled.time}`;
  const alias = aliasKey(id, aliasId) + (id.includes(REPLACEMENT_CHARACTER) ? REPLACEMENT_CHARACTER : '');
  const fields = id.includes('"') && identifyJob(id)?.fields;
  if (!fields) return alias;
  // The id comes first so that it decides the order.
  return JSON.stringify(
    Object.fromEntries([
      ...fields.filter((field) => ID_FIELD.test(field)).map((field) => [field, alias]),
      ...fields
        .filter((field) => !ID_FIELD.test(field))
        .map((field) => [field, aliasName(JOB_CLASS.exec(id)?.[1] ?? '')]),
    ]),
  );
}
