export const PRIORITIES = {};
