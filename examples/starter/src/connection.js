export function connectionOptions(server) {
  // 2 means reconnect, then resend if possible.
  const reconnectOnError = (error) => error.message.includes('READONLY') && 2;
  return {
    producer: {
      ...server,
      reconnectOnError,
      enableOfflineQueue: false,
      commandTimeout: 5000,
    },
    // With ioredis 6 or later, add socketTimeout: 30_000 here.
    worker: { ...server, reconnectOnError, maxRetriesPerRequest: null },
  };
}
