/** A figure's id is its folder's name, except where released links and stored challenges contain an earlier name. */
export const figureId = (folder: string): string => (folder === 'wait-first' ? 'zpopmin-head' : folder);
