export const RETRIES = {};
