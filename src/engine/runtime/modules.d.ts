declare module 'virtual:lab-libraries' {
  const source: string;
  export default source;
}

declare module 'virtual:lab-missing' {
  const paths: readonly string[];
  export default paths;
}

declare module 'events/events.js' {
  import { EventEmitter } from 'node:events';
  export default EventEmitter;
}
