/**
 * Rolldown's `treeshake` option, for every bundle. These modules have no side effects, so a page that imports an
 * engine or the drawing kit downloads only the parts that it uses.
 */
export const TREE_SHAKING = {
  moduleSideEffects: [
    { test: /[\\/]src[\\/](?:engine|tools[\\/]playground|workbench[\\/]prompt)[\\/][^?]*\.ts$/, sideEffects: false },
    { test: /[\\/]src[\\/]ui[\\/]drawing[\\/](?:DragInput|Handle|use-drag)\.tsx?$/, sideEffects: false },
  ],
};
