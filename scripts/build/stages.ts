/** Logs each stage of a build as it begins. `npm start` shows these lines and hides the rest of Astro's output. */
import type { AstroIntegration } from 'astro';

/** Astro prints this in brackets before each of the integration's messages. */
export const STAGE_LABEL = 'stage';

const STAGES = ['Reading the lessons', 'Bundling the code', 'Rendering the pages', 'Indexing and compressing'];

/** An Astro integration that logs the stages. */
export function buildStages(): AstroIntegration {
  return {
    name: STAGE_LABEL,
    hooks: {
      'astro:config:setup'({ command, logger, updateConfig }) {
        if (command !== 'build') return;
        logger.info(describe(0));
        // Astro has no hook between the last bundle and the first page.
        const plugin = {
          name: 'log-rendering',
          applyToEnvironment: ({ name }: { readonly name: string }): boolean => name === 'client',
          writeBundle: (): void => logger.info(describe(2)),
        };
        updateConfig({ vite: { plugins: [plugin] } });
      },
      'astro:build:start': ({ logger }) => logger.info(describe(1)),
      'astro:build:generated': ({ logger }) => logger.info(describe(3)),
    },
  };
}

const describe = (index: number): string => `${index + 1}/${STAGES.length} ${STAGES[index]} …`;
