/** Browsers store about five million characters per site, and a character takes up to three bytes in a file. */
export const MAX_FILE_BYTES = 20_000_000;
export const MAX_FILE_SIZE = `${MAX_FILE_BYTES / 1_000_000} MB`;
