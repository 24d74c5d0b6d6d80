/*
 * Cuts the site's fonts down to the characters in src/site/fonts/charset.ts and writes them, with the @font-face rules
 * that go with them, to src/site/fonts/. Run by hand after a change there: `node scripts/build/fonts.mjs`.
 */
import { readFile, writeFile } from 'node:fs/promises';
import * as opentype from 'opentype.js/dist/opentype.mjs';
import subsetFont from 'subset-font';
import { ACCENTED, MONO, PROSE, SANS, SIGNS, SUPERIORS } from '#site/fonts/charset.ts';

const root = new URL('../../', import.meta.url);
const out = new URL('src/site/fonts/', root);

const CHARTER = { family: 'Charter', ascent: 0.98, descent: 0.236, characters: PROSE };
const hack = opentype.parse(
  new Uint8Array(await readFile(new URL('node_modules/hack-font/build/ttf/Hack-Regular.ttf', root))).buffer,
);
const HACK = {
  family: 'Hack',
  ascent: hack.ascender / hack.unitsPerEm,
  descent: -hack.descender / hack.unitsPerEm,
  advance: hack.charToGlyph('0').advanceWidth / hack.unitsPerEm,
  characters: MONO,
};
const INTER = { family: 'Inter', ascent: 0.964, descent: 0.236, characters: SANS, features: ['kern', 'tnum'] };
const FACES = [
  { ...INTER, file: 'inter-regular', source: 'inter-ui/web/Inter-Regular.woff2' },
  { ...INTER, file: 'inter-semibold', source: 'inter-ui/web/Inter-SemiBold.woff2', weight: '600' },
  { ...CHARTER, file: 'charter-regular', source: 'charter-webfont/fonts/charter_regular.woff2' },
  { ...CHARTER, file: 'charter-bold', source: 'charter-webfont/fonts/charter_bold.woff2', weight: '700' },
  {
    ...CHARTER,
    file: 'charter-italic',
    source: 'charter-webfont/fonts/charter_italic.woff2',
    style: 'italic',
  },
  { ...HACK, file: 'hack-regular', source: 'hack-font/build/ttf/Hack-Regular.ttf', edit: dotZero },
];

/*
 * The fallbacks that show until a font has loaded, scaled to its width so that lines break at the same words,
 * and set on the same line. `widths` are average advances of English text in em: as @capsizecss/unpack measures Charter
 * and DejaVu, and @capsizecss/metrics gives Georgia.
 */
const LOOKS = [
  { look: { weight: '400', style: 'normal' }, suffix: '', width: 0.443 },
  { look: { weight: '700', style: 'normal' }, suffix: ' Bold', width: 0.472 },
  { look: { weight: '400', style: 'italic' }, suffix: ' Italic', width: 0.427 },
];
const STAND_INS = [
  { family: 'Charter fallback', local: 'Georgia', widths: [913 / 2048, 1062 / 2048, 931 / 2048] },
  { family: 'Charter fallback 2', local: 'DejaVu Serif', widths: [1058 / 2048, 1168 / 2048, 1058 / 2048] },
];

/*
 * The same for Hack: the monos that systems come with, by their advance in em. What `monospace` names on a system is no
 * such stand-in: its ascent and descent are its own, and move the line.
 */
const MONOS = [
  { family: 'Hack fallback', advance: 1233 / 2048, locals: ['DejaVu Sans Mono', 'Menlo'] },
  {
    family: 'Hack fallback 2',
    advance: 0.6,
    locals: [
      'Courier New',
      'Liberation Mono',
      'Noto Sans Mono Regular',
      'Noto Mono',
      'Nimbus Mono PS',
      'Droid Sans Mono',
    ],
  },
];

/** Fallbacks for Inter. `scale` is the approximate ratio of Inter's width to theirs; site.spec.ts checks it. */
const SANS_FALLBACKS = [
  { family: 'Inter fallback', weight: '400', scale: 1.07, locals: ['Arial', 'Liberation Sans'] },
  { family: 'Inter fallback', weight: '600', scale: 1.015, locals: ['Arial Bold', 'Liberation Sans Bold'] },
  { family: 'Inter fallback 2', weight: '400', scale: 0.94, locals: ['DejaVu Sans'] },
  { family: 'Inter fallback 2', weight: '600', scale: 0.85, locals: ['DejaVu Sans Bold'] },
];

const percent = (ratio) => `${Number((ratio * 100).toFixed(2))}%`;

/** A table of a font (sfnt), and everything after it. */
const tableOf = (font, tag) => font.subarray(font.readUInt32BE(font.indexOf(tag, 12, 'latin1') + 8));

/** Numbers as big-endian 16-bit integers. */
const words = (values) => Buffer.from(Int16Array.from(values).buffer).swap16();

/** Replaces the tall oval in Hack's zero with a small dot. At 13 px the oval fills the zero, which then looks like an 8. */
function dotZero(font) {
  const zero = hack.charToGlyph('0');
  const { x1, y1, x2, y2 } = zero.path.getBoundingBox();
  const ends = zero.points.flatMap(({ lastPointOfContour }, index) => (lastPointOfContour ? index : [])).slice(0, 2);
  // Four control points, with none on the curve, make a circle.
  const dot = [
    [-1, -1],
    [-1, 1],
    [1, 1],
    [1, -1],
  ].map(([across, up]) => ({
    x: Math.round((x1 + x2) / 2 + 95 * across),
    y: Math.round((y1 + y2) / 2 + 95 * up),
  }));
  const points = [...zero.points.slice(0, ends[1] + 1), ...dot];
  const steps = (axis) => words(points.map((point, index) => point[axis] - (points[index - 1]?.[axis] ?? 0)));
  const outline = Buffer.concat([
    words([...ends, points.length - 1, 0]),
    Buffer.from(points.map(({ onCurve }) => (onCurve ? 1 : 0))),
    steps('x'),
    steps('y'),
  ]);
  // It follows the glyph's 10-byte header, and fits because it leaves out the hinting.
  const [start, end] = [0, 1].map((next) => tableOf(font, 'loca').readUInt32BE(4 * (zero.index + next)));
  if (outline.copy(tableOf(font, 'glyf').subarray(start + 10, end)) < outline.length)
    throw new Error('The zero does not fit.');
  return font;
}

/**
 * A font (sfnt) whose own metrics set the given line, in em. Charter's files carry a descender of the wrong sign, and
 * WebKit does not know the `descent-override` that would hide it.
 */
function setLine(font, { ascent, descent }) {
  const table = (tag) => tableOf(font, tag);
  const unitsPerEm = table('head').readUInt16BE(18);
  const [above, below] = [Math.round(ascent * unitsPerEm), Math.round(descent * unitsPerEm)];
  for (const [metrics, at] of [
    [table('hhea'), 4],
    [table('OS/2'), 68],
  ]) {
    metrics.writeInt16BE(above, at);
    metrics.writeInt16BE(-below, at + 2);
    metrics.writeInt16BE(0, at + 4);
  }
  table('OS/2').writeUInt16BE(above, 74);
  table('OS/2').writeUInt16BE(below, 76);
  return font;
}

/** A @font-face rule, which may hold `more`. The file's own metrics set the line. */
function rule({ family, src, weight = '400', style = 'normal', more = '' }) {
  return `
@font-face {
  font-family: '${family}';
  font-weight: ${weight};
  font-style: ${style};
  font-display: swap;
  src: ${src};${more}
}
`;
}

/** What a rule says so that a font which is not cut here, or for another line, sets the given one. */
function onLine({ ascent, descent }, scale = 1) {
  return `
  size-adjust: ${percent(scale)};
  ascent-override: ${percent(ascent / scale)};
  descent-override: ${percent(descent / scale)};
  line-gap-override: 0%;`;
}

const installed = (names) => names.map((name) => `local('${name}')`).join(', ');
const linked = (file) => `url('./${file}.woff2') format('woff2')`;

/** Returns a `unicode-range` declaration, so that a file loads only for these code points. */
const onlyFor = (ranges) =>
  `\n  unicode-range: ${ranges.map((range) => `U+${range.map((point) => point.toString(16)).join('-')}`).join(', ')};`;
const rangesOf = (characters) => [...characters].map((character) => [character.codePointAt(0)]);

/**
 * Charter has no ⁴ to ⁹. Its superior figures are drawn here as a typesetter would have them cut: the bold figures,
 * reduced and raised, so that their strokes are as thick as the regular's.
 */
async function superiors() {
  const [size, raise] = [0.6, 300];
  const bold = await readFile(new URL('node_modules/charter-webfont/fonts/charter_bold.woff2', root));
  const plain = await subsetFont(bold, Object.values(SUPERIORS).join(''), { targetFormat: 'sfnt', noHinting: true });
  const font = opentype.parse(new Uint8Array(plain).buffer);
  const glyphs = Object.entries(SUPERIORS).map(([superior, figure]) => {
    const { advanceWidth, path } = font.charToGlyph(figure);
    const scaled = new opentype.Path();
    scaled.commands = path.commands.map((command) =>
      Object.fromEntries(
        Object.entries(command).map(([name, value]) => {
          if (typeof value !== 'number') return [name, value];
          return [name, Math.round(value * size) + (name.startsWith('y') ? raise : 0)];
        }),
      ),
    );
    return new opentype.Glyph({
      name: `superior-${figure}`,
      unicode: superior.codePointAt(0),
      advanceWidth: Math.round(advanceWidth * size),
      path: scaled,
    });
  });
  const nothing = new opentype.Glyph({ name: '.notdef', advanceWidth: 0, path: new opentype.Path() });
  const made = new opentype.Font({
    familyName: 'Charter superiors',
    styleName: 'Regular',
    unitsPerEm: font.unitsPerEm,
    ascender: Math.round(CHARTER.ascent * font.unitsPerEm),
    descender: -Math.round(CHARTER.descent * font.unitsPerEm),
    glyphs: [nothing, ...glyphs],
  });
  const drawn = setLine(Buffer.from(made.toArrayBuffer()), CHARTER);
  return subsetFont(drawn, Object.keys(SUPERIORS).join(''), { targetFormat: 'woff2' });
}

/** Writes the given characters of a font to a file. */
async function writeSubset(file, characters, { source, features = ['kern'], edit, ...line }) {
  const original = await readFile(new URL(`node_modules/${source}`, root));
  const how = { noHinting: true, keepFeatures: features };
  const subset = setLine(
    await subsetFont(edit?.(original) ?? original, characters, { ...how, targetFormat: 'sfnt' }),
    line,
  );
  // Once more, which corrects the checksums.
  const packed = await subsetFont(subset, characters, { ...how, targetFormat: 'woff2' });
  await writeFile(new URL(`${file}.woff2`, out), packed);
}

const accented = String.fromCodePoint(
  ...ACCENTED.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, at) => first + at)),
);

let css = '/* Written by scripts/build/fonts.mjs. */\n';
for (const { file, characters, ...face } of FACES) {
  await writeSubset(file, characters, face);
  await writeSubset(`${file}-accented`, accented, face);
  css += rule({ ...face, src: linked(file) });
  css += rule({ ...face, src: linked(`${file}-accented`), more: onlyFor(ACCENTED) });
}

css += rule({ family: 'Charter signs', src: linked('hack-regular'), more: onLine(CHARTER) + onlyFor(rangesOf(SIGNS)) });

await writeFile(new URL('charter-superiors.woff2', out), await superiors());
css += rule({
  family: 'Charter superiors',
  src: linked('charter-superiors'),
  more: onlyFor(rangesOf(Object.keys(SUPERIORS))),
});

for (const { family, local, widths } of STAND_INS) {
  for (const [at, { look, suffix, width }] of LOOKS.entries()) {
    const names = [`${local}${suffix}`, `${local.replace(' ', '')}${suffix && `-${suffix.trim()}`}`];
    css += rule({ ...look, family, src: installed(names), more: onLine(CHARTER, width / widths[at]) });
  }
}
for (const { family, advance, locals } of MONOS) {
  css += rule({ family, src: installed(locals), more: onLine(HACK, HACK.advance / advance) });
}
for (const { scale, locals, ...face } of SANS_FALLBACKS) {
  css += rule({ ...face, src: installed(locals), more: onLine(INTER, scale) });
}
await writeFile(new URL('fonts.css', out), css);
