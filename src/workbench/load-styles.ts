import href from './lab-in-lesson.css?url';

let isLoaded = false;

/** Loads the lab's styles into a lesson. Astro would link imported CSS from every lesson, even behind `import()`. */
export async function loadLabStyles(): Promise<void> {
  if (isLoaded) return;
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
  await new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', reject);
    document.head.append(link);
  });
  isLoaded = true;
}
