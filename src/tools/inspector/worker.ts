import { expose } from 'comlink';
import { dequal } from 'dequal';
import { Inspection, type ElementQuery, type InspectionInput, type ShareRequest } from '#engine/diagnosis/index.ts';

let latest: Inspection | undefined;

function inspectionOf(input: InspectionInput): Inspection {
  if (!latest || !dequal(latest.input, input)) latest = new Inspection(input);
  return latest;
}

/** Every call carries its input, so a reply can never describe an earlier one. */
const api = {
  inspect: (input: InspectionInput, query: ElementQuery) => inspectionOf(input).result(query),
  export: (input: InspectionInput, request: ShareRequest) => inspectionOf(input).export(request),
};
export type WorkerApi = typeof api;

expose(api);
