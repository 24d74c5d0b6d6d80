export const SCHEDULERS = {};
