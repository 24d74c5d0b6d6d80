declare module 'virtual:bullmq-api' {
  const api: import('./api-types.ts').BullmqApi;
  export default api;
}
