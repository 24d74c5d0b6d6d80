import * as fc from 'fast-check';
import { motionValue } from 'framer-motion';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { chooseGoals, Replay } from '#engine/replay/index.ts';
import { anyInterruptedAction } from '#engine/replay/testing/any-action.ts';
import { FigureStage } from '#ui/figure/FigureStage.tsx';
import { FIGURE_NAMES, loadFigure } from '../shared/catalogue/every-figure.ts';

const MAX_MOMENTS = 3;

/** Lists each action with all of its arguments at the low end of their ranges, and then at the high end. */
function listExtremes({ actions }) {
  return [0, -1].flatMap((end) =>
    Object.entries(actions).map(([name, { params }]) => ({
      name,
      args: params.map((domain) => (domain.words ?? [domain.min, domain.max]).at(end)),
    })),
  );
}

/** Renders a figure's parts at both widths after each action, including a sample of the moments in between. */
async function renderAfter({ scenario, definition }, actions) {
  const replay = new Replay(scenario);
  for (const action of actions) {
    await replay.do([action]);
    const { frame, moments, problem } = replay.view();
    expect(problem).toBe('');
    // The way to a lesson's fix must not need a hidden control.
    expect(`${definition.prompt} ${definition.followUp?.(frame, chooseGoals(scenario))}`).not.toContain('Options');
    const parts = { frame, act: replay.act, isMidway: false, isBusy: false };
    const sample = moments.filter((_, index) => index % Math.ceil(moments.length / MAX_MOMENTS) === 0);
    const stages = [...sample, frame].map((each) =>
      createElement(FigureStage, {
        ...parts,
        definition,
        frame: each,
        time: each.time ?? 0,
        liveTime: motionValue(each.time ?? 0),
      }),
    );
    const controls = [definition.Actions, definition.Options].flatMap((part) =>
      part ? createElement(part, parts) : [],
    );
    for (const element of [...stages, ...controls])
      expect(renderToStaticMarkup(element).match(/.{0,60}(?:NaN|Invalid Date|Infinity)/)?.[0]).toBeUndefined();
  }
}

test.each(FIGURE_NAMES.filter((name) => name !== 'script'))('%s can be drawn with any setting', async (name) => {
  const figure = await loadFigure(name);
  const { scenario } = figure;
  const extremes = listExtremes(scenario);
  if (name.startsWith('script/')) {
    const stops = [1, 2, 3, 4].map((stop) => ({ name: 'stop', args: [stop] }));
    for (const action of extremes.filter((each) => each.name === 'rerun'))
      await renderAfter(figure, [action, ...stops]);
    return renderAfter(figure, extremes.slice(-1));
  }
  await renderAfter(figure, extremes);
  await fc.assert(
    fc.property(fc.array(anyInterruptedAction(scenario), { minLength: 3, maxLength: 8 }), (log) =>
      renderAfter(figure, log),
    ),
    { numRuns: Number(process.env.FIGURE_RUNS ?? 1) },
  );
});
