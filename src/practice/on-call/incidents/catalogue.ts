import type { Incident } from '../incident.ts';

const modules = import.meta.glob<Incident>('./*/index.ts', { import: 'incident', eager: true });

/** The programs and answers behind `INCIDENTS`, by name. They are kept apart so that the list does not load them. */
export const INCIDENT_DETAILS: ReadonlyMap<string, Incident> = new Map(
  Object.entries(modules).map(([path, incident]) => [path.split('/')[1]!, incident]),
);
