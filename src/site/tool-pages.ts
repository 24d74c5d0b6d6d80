/** Frontmatter of the pages in `src/pages/` that appear in the navigation, by file name. */
export const TOOL_PAGES = {
  playground: {
    title: 'Playground',
    description: 'A redis-cli on a Redis simulator in the page, with every key drawn as it changes.',
    claim: 'A Redis of your own, in this page. Type commands as in redis-cli, and watch every key change.',
    order: 20,
  },
  inspect: {
    title: 'Inspect a queue',
    description: 'Paste what you have from a Redis queue: who runs next and why, what is wrong, and what to send next.',
    claim:
      'Paste whatever you have from a real queue. Read who runs next and why, what is wrong, and what to ask next.',
    order: 30,
  },
} as const;
