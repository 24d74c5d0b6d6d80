/** What is known about an incident before it is opened. None of it may give the cause away. */
export interface IncidentSummary {
  /** Its folder and its anchor. Progress and drafts are stored under this name, so keep it once it is released. */
  readonly name: string;
  readonly title: string;
}

export const INCIDENTS: readonly IncidentSummary[] = [
  { name: 'lunch-menu', title: 'The lunch menu went out late' },
  { name: 'refunds', title: 'The refunds don’t add up' },
  { name: 'express-parcels', title: 'Express parcels missed the van' },
  { name: 'reminders', title: 'Reminders stopped on Tuesday' },
  { name: 'auction', title: 'The auction that wouldn’t end' },
  { name: 'gift-cards', title: 'One order, two gift cards' },
];
