/** Reads a line of JavaScript, Python, Go, Java, Lua, PHP or Ruby, by reducing it to the expression that it computes. */
import { code } from '#lib/words.ts';
import { joinLines, removeSlashComment } from './comments.ts';
import { toInt32, type Formula } from './formula.ts';
import { detectLanguage, type Language } from './language.ts';
import { findLengthProblem, normalise, parseExpression, tidyCharacters, type Problem } from './parse.ts';

export interface Line extends Formula {
  /** Undefined if nothing in the line identifies its language. */
  readonly language: Language | undefined;
  /** A large Java `int` that the line multiplies by, as it was typed. The product can overflow 32 bits. */
  readonly intFactor?: string | undefined;
}

/** Everything up to an assignment's `=`. In `priority = 1 ? a : b`, the `=` is a mistyped comparison. */
const ASSIGNMENT = /^[\p{ID_Continue}$@](?:[\p{ID_Continue}$.:'"[\] ]|->)*:?=(?![=>]| ?\d+ ?\?)/u;
const PROPERTY = /^(['"]?)\w+\1 ?(?::(?!:)|=>)/;

const REFUSALS: readonly (readonly [RegExp, (match: string) => string])[] = [
  [/\bzadd\b/i, (match) => `Paste only the score, without the ${code(match)} call around it.`],
  [/[-+*/%]=/, (match) => `${code(match)} builds on an earlier line. Write the whole score as one expression.`],
  [
    /(?<= )as \w+/,
    (match) => `${code(match)} isn’t supported. Remove the cast, and write an integer division as \`floor(a / b)\`.`,
  ],
  [
    /\b\d+\.(?:second|minute|hour|day|week)s?\b/,
    (match) => `${code(match)} isn’t supported. Write a number of seconds.`,
  ],
  [
    /(?<= )(?:if|else|and|or|not)(?= [\w$(])/,
    (match) => `${code(match)} isn’t supported. Leave out a default value, and write a condition as \`a ? b : c\`.`,
  ],
];
const RUST = /^let mut\b|(?<=^(?:let|const|static) \w+ ?: ?)[fiu](?:8|16|32|64|128|size)\b/;
const INT_DECLARATION = /^(?:\w+ )*int \w+ ?=/;
const INT_FACTOR = /(?<=\* ?)\d[\d_]{6,}(?![\w.])|(?<![\w.])\d[\d_]{6,}(?= ?\*)/;
const SINGLE_PRECISION = /^(?:\w+ )*float \w+ ?=|\(float\)|(?<![\w.])\d[\d_.]*(?:e[+-]?\d+)?f\b/i;

/** Parses a line as it was pasted, or says what is wrong with it. */
export function parseLine(typed: string): Line | Problem {
  const tooLong = findLengthProblem(typed);
  if (tooLong) return tooLong;
  const line = joinLines(tidyCharacters(typed));
  const language = detectLanguage(line);
  const statement = removeSlashComment(line, language);
  if (statement === undefined)
    return { problem: '`//` could start a comment or a division. Remove the comment, or write `floor(a / b)`.' };
  const single = language === 'PHP' ? undefined : SINGLE_PRECISION.exec(statement)?.[0];
  if (single)
    return { problem: `${code(single)} is a 32-bit float in Java, which keeps only about 7 digits. Use a \`double\`.` };
  const rust = RUST.exec(statement)?.[0];
  if (rust)
    return {
      problem: `${code(rust)} is Rust, which isn’t supported. If the score has 64 bits, paste only its expression, and write an integer division as \`floor(a / b)\`.`,
    };
  const text = toExpression(statement, language);
  for (const [pattern, explain] of REFUSALS) {
    const match = pattern.exec(text)?.[0];
    if (match) return { problem: explain(match) };
  }
  const formula = parseExpression(text);
  const intFactor = language === 'Java' ? INT_FACTOR.exec(statement)?.[0] : undefined;
  if ('problem' in formula) return formula;
  return {
    ...formula,
    term: INT_DECLARATION.test(statement) ? toInt32(formula.term) : formula.term,
    language,
    intFactor,
  };
}

function toExpression(statement: string, language: Language | undefined): string {
  const expression = statement
    .replace(/^return\b/, '')
    .replace(ASSIGNMENT, '')
    .replace(PROPERTY, '')
    .replace(/, *$/, '')
    .replaceAll(/ as number\b/g, '')
    .replaceAll(/(?<![\w.])(0x[\da-f_]+|\d[\d_]*)[ln]\b/gi, '$1')
    .replaceAll(/(?<![\w.])(\d[\d_]*)([.e][\d_e+-]*)?d\b/gi, (_, whole: string, rest = '.0') => whole + rest);
  return normalise(language === 'Lua' ? expression.replaceAll('^', '**') : expression);
}
