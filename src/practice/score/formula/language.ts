export type Language = 'JavaScript' | 'Python' | 'Go' | 'Java' | 'Lua' | 'PHP' | 'Ruby';

/** The first match decides. BigInts have no marker, because their division truncates, unlike the rest of JavaScript's. */
const MARKERS: readonly (readonly [Language | undefined, RegExp])[] = [
  [undefined, /\b\d+n\b|\bBigInt\(/],
  ['PHP', /\$\w/],
  ['Go', /:=|\b(?:float|int)64\b|\.Unix(?:Milli|Micro|Nano)?\(/],
  ['Java', /\((?:double|long)\)|\b(?:double|long) \w+ ?=|\b(?:System|Instant|Long)\.|\b\d[\d_]*L\b/],
  ['Ruby', /\.to_[if]\b|\bTime\.now\b/],
  ['Lua', /^local |\btonumber\(|\bARGV\[|\bos\.time\(/],
  // Ruby has `self.` too, but no `//`.
  ['Python', /\btime\.time|\bdatetime\.|\b(?:int|float)\(|^(?=.*\bself\.).*\/\//],
  ['JavaScript', /^(?:export )?(?:const|let) |\bDate\.now\(/],
];

/** Returns the language of one line, or undefined if nothing in it identifies one. */
export const detectLanguage = (line: string): Language | undefined =>
  MARKERS.find(([, marker]) => marker.test(line))?.[0];
