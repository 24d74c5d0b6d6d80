export const PRODUCTION = {};
