/** The ten-minute introduction, which is not a stop on any route. Unlike routes.ts, this file can run in a browser. */
export const TOUR_PATH = '/tour/';
