declare module 'virtual:lab-worker' {
  /** The path of the bundled worker, without the site's base path. */
  const path: string;
  export default path;
}
