/** `npm run cards`: redraws outdated social cards and the README's animation from the built site. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { chromium } from '@playwright/test';
import sharp from 'sharp';
import { cardOf, COURSE } from '#site/course-map.ts';
import { listen } from '../serve/listen.mjs';
import { findProgram } from '../setup/programs.mjs';
import { basePathIn, site } from '../serve/site.ts';
import { recordAnimation } from './animation.ts';
import { DRAWING, fingerprint } from './fingerprint.ts';

const FINGERPRINTS_FILE = 'scripts/cards/fingerprints.json';
const FOLDER = 'public/cards';
const ANIMATION = { figure: 'counter-toggle', file: 'docs/counter.gif', lesson: '/r4-03/fifo-within-a-tier/' };
const STYLE = readFileSync('scripts/cards/card.css', 'utf8');

const before = existsSync(FINGERPRINTS_FILE)
  ? (JSON.parse(readFileSync(FINGERPRINTS_FILE, 'utf8')) as Record<string, string>)
  : {};
const pages = COURSE.map(({ url }) => {
  const html = readFileSync(`dist${url}index.html`, 'utf8');
  return { url, file: `public${cardOf(url)}`, hash: fingerprint(html), base: basePathIn(html) };
});
mkdirSync(FOLDER, { recursive: true });
for (const name of readdirSync(FOLDER))
  if (!pages.some(({ file }) => basename(file) === name)) rmSync(`${FOLDER}/${name}`);

const { port, close } = await listen('0', site('dist'));
const browser = await chromium.launch({
  executablePath: findProgram('chromium') ?? '',
  args: ['--no-sandbox', '--font-render-hinting=none'],
});
const page = await browser.newPage({ viewport: { width: 1200, height: 630 }, colorScheme: 'light', bypassCSP: true });
// Without scripts, drawings stay as they were built and stretch to the card.
await page.route('**/*.js', (route) => route.abort());
for (const { url, file, hash, base } of pages) {
  if (before[url] === hash && existsSync(file)) continue;
  await page.goto(`http://localhost:${port}${base}${url.slice(1)}`);
  await turnIntoCard();
  // A small palette keeps the file small.
  const png = await sharp(await page.screenshot())
    .png({ palette: true, colours: 64, effort: 10 })
    .toBuffer();
  writeFileSync(file, png);
  console.log(`${file}: ${(png.length / 1000).toFixed(0)} kB`);
}
const lesson = pages.find(({ url }) => url === ANIMATION.lesson)!;
if (before[lesson.url] !== lesson.hash || !existsSync(ANIMATION.file)) {
  const url = `http://localhost:${port}${lesson.base}embed/${ANIMATION.figure}/`;
  writeFileSync(ANIMATION.file, await recordAnimation(browser, url));
  console.log(ANIMATION.file);
}
await browser.close();
close();
const fingerprints = Object.fromEntries(pages.map(({ url, hash }) => [url, hash]));
writeFileSync(FINGERPRINTS_FILE, `${JSON.stringify(fingerprints, null, 2)}\n`);

/** Replaces the open page's content with its card. */
async function turnIntoCard(): Promise<void> {
  await page.addStyleTag({ content: STYLE });
  await page.evaluate(async (selector) => {
    document.documentElement.dataset.theme = 'light';
    const card = document.createElement('article');
    card.className = 'card';
    card.innerHTML = '<header></header><div class="card-words"></div><figure data-figure></figure>';
    const [header, words, figure] = card.children as unknown as HTMLElement[];
    header!.append(...document.querySelectorAll('.masthead .title'));
    words!.append(...document.querySelectorAll('h1, .title > .claim'));
    const drawing = document.querySelector<HTMLElement>(selector);
    // Some drawings are styled by their figure's name.
    figure!.dataset['figure'] = drawing?.closest('figure')?.dataset['figure'] ?? '';
    if (drawing) figure!.append(drawing);
    else figure!.remove();
    document.body.replaceChildren(card);
    // Laying the card out starts loading any font that the page didn't use.
    card.getBoundingClientRect();
    await document.fonts.ready;
    if (!drawing) return;
    // Controls are disabled until hydration and would look faded.
    for (const control of drawing.querySelectorAll(':disabled')) control.removeAttribute('disabled');
    // Scale up to fit, but never down; tall drawings are cropped.
    const room = card.clientHeight - header!.offsetHeight - 112;
    figure!.style.zoom = String(Math.min(Math.max(room / drawing.offsetHeight, 1), 1.05));
    drawing.querySelector('[data-current]')?.scrollIntoView({ block: 'center' });
  }, DRAWING);
}
