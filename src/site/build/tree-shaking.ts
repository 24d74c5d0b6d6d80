/**
 * Rolldown's `treeshake` option, for every bundle. These modules have no side effects, so a page that imports an
 * engine's entry point downloads only the parts that it uses.
 */
export const TREE_SHAKING = {
  moduleSideEffects: [
    { test: /[\\/]src[\\/](?:engine|tools[\\/]playground|workbench[\\/]prompt)[\\/][^?]*\.ts$/, sideEffects: false },
  ],
};
