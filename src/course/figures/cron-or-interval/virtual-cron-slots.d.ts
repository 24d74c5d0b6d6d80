declare module 'virtual:cron-slots' {
  const slots: import('./schedulers.ts').CronSlots;
  export default slots;
}
