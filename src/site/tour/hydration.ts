/** Options for `client:visible` that load a figure while the reader is still at the one before it. */
export const EARLY = { rootMargin: '600px' };
