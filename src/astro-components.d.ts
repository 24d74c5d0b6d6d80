/** TypeScript cannot read `.astro` files. `astro check`, which can, finds the real components instead. */
declare module '*.astro' {
  const Component: (props: Record<string, unknown>) => unknown;
  export default Component;
}
