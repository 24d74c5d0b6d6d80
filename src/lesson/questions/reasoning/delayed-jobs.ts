export const DELAYED_JOBS = {};
