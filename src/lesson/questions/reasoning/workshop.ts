export const WORKSHOP = {};
