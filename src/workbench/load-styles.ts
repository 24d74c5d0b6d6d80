import labStyles from './lab-in-lesson.css?url';

const loaded = new Set<string>();

/** Loads a stylesheet on demand. Astro would link imported CSS from the page, even behind `import()`. */
export async function loadStyles(href: string): Promise<void> {
  if (loaded.has(href)) return;
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
  await new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', reject);
    document.head.append(link);
  });
  loaded.add(href);
}

export const loadLabStyles = (): Promise<void> => loadStyles(labStyles);
