// @ts-check
/** Port validation and error messages. Plain JavaScript, because `npm start` checks its port before installing. */

/** @typedef {typeof PORT_VARIABLE | typeof PORT_FLAG} PortSetting How the user sets the port, for error messages. */
export const PORT_VARIABLE = 'PORT=';
export const PORT_FLAG = '--port ';

/**
 * @param {string} text
 * @param {PortSetting} setting
 * @throws {Error} unless the text is a whole number from 0 to 65535
 */
export function parsePort(text, setting) {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new Error(`${setting}${text} is not a valid port. Use a whole number from 0 to 65535.`);
}

/**
 * Wraps an error from `server.listen` in one that tells the user what to do.
 * @param {unknown} cause
 * @param {number} port
 * @param {PortSetting} setting
 */
export function listenError(cause, port, setting) {
  const { code } = /** @type {NodeJS.ErrnoException} */ (cause);
  let problem = `is unavailable (${code})`;
  if (code === 'EADDRINUSE') problem = 'is busy (already in use)';
  if (code === 'EACCES') problem = 'needs privileges that this user does not have';
  const example = `${setting}${port === 8080 ? 8081 : 8080}`;
  return new Error(`Cannot start: port ${port} ${problem}. Choose another, for example with ${example}.`, { cause });
}
