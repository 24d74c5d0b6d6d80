declare module 'virtual:lab-runs/*' {
  const summaries: readonly unknown[];
  export default summaries;
}
