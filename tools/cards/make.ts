/**
 * `npm run cards`: draws the card of each page whose title, claim or hero is not what it was, from the built site, and
 * notes what it was made of.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { chromium } from '@playwright/test';
import sharp from 'sharp';
import { cardOf, COURSE } from '#site/course-map.ts';
import { listen } from '../serve/listen.mjs';
import { findProgram } from '../setup/programs.mjs';
import { basePathIn, site } from '../serve/site.ts';
import { DRAWING, fingerprint } from './fingerprint.ts';

const NOTES = 'tools/cards/fingerprints.json';
const FOLDER = 'public/cards';
const STYLE = readFileSync('tools/cards/card.css', 'utf8');

const before = existsSync(NOTES) ? (JSON.parse(readFileSync(NOTES, 'utf8')) as Record<string, string>) : {};
const pages = COURSE.map(({ url }) => {
  const html = readFileSync(`dist${url}index.html`, 'utf8');
  return { url, file: `public${cardOf(url)}`, madeOf: fingerprint(html), base: basePathIn(html) };
});
mkdirSync(FOLDER, { recursive: true });
for (const name of readdirSync(FOLDER))
  if (!pages.some(({ file }) => basename(file) === name)) rmSync(`${FOLDER}/${name}`);

const { port, close } = await listen('0', site('dist'));
const browser = await chromium.launch({ executablePath: findProgram('chromium') ?? '', args: ['--no-sandbox'] });
const page = await browser.newPage({ viewport: { width: 1200, height: 630 }, colorScheme: 'light', bypassCSP: true });
for (const { url, file, madeOf, base } of pages) {
  if (before[url] === madeOf && existsSync(file)) continue;
  await page.goto(`http://localhost:${port}${base}${url.slice(1)}`);
  await turnIntoCard();
  // Few colours are enough for a drawing.
  const png = await sharp(await page.screenshot())
    .png({ palette: true, colours: 64, effort: 10 })
    .toBuffer();
  writeFileSync(file, png);
  console.log(`${file}: ${(png.length / 1000).toFixed(0)} kB`);
}
await browser.close();
close();
const notes = Object.fromEntries(pages.map(({ url, madeOf }) => [url, madeOf]));
writeFileSync(NOTES, `${JSON.stringify(notes, null, 2)}\n`);

/** Leaves of a page what is on its card. */
async function turnIntoCard(): Promise<void> {
  await page.addStyleTag({ content: STYLE });
  await page.evaluate((selector) => {
    const card = document.createElement('article');
    card.className = 'card';
    card.innerHTML = '<header></header><div class="card-words"></div><figure data-figure></figure>';
    const [header, words, figure] = card.children as unknown as HTMLElement[];
    header!.append(...document.querySelectorAll('.masthead .title, main .title > .page-code'));
    words!.append(...document.querySelectorAll('h1, .title > .claim'));
    const drawing = document.querySelector<HTMLElement>(selector);
    if (drawing) figure!.append(drawing);
    else figure!.remove();
    document.body.replaceChildren(card);
    if (!drawing) return;
    // It is drawn as it was built; controls that wait for their code are pale.
    for (const control of drawing.querySelectorAll(':disabled')) control.removeAttribute('disabled');
    // As large as there is room, but no smaller than on the page; of what is higher, the top.
    const room = card.clientHeight - header!.offsetHeight - 112;
    figure!.style.zoom = String(Math.min(Math.max(room / drawing.offsetHeight, 1), 1.2));
    drawing.querySelector('[data-current]')?.scrollIntoView({ block: 'center' });
  }, DRAWING);
}
