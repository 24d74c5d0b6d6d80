/**
 * A web page can send HTTP to a local port. Like Redis, the server closes the connection when that happens.
 * @param name a request's first word, in lower case
 */
export const isHttp = (name: string): boolean => name === 'post' || name === 'host:';
