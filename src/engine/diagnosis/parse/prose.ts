const BEGINS_WITH_WORD = /^\s*[\p{L}*_#“(]/u;
/** These scripts put no spaces between words. */
const IDEOGRAPH = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/u;

/** Whether a line is commentary, such as `Output:`. Quotes or a trailing number suggest data instead. */
export function isProse(line: string): boolean {
  if (!BEGINS_WITH_WORD.test(line) || line.includes('"')) return false;
  const text = line.trim().replace(/[*_]{1,3}$/, '');
  return /[:：?]$/.test(text) || IDEOGRAPH.test(text) || (/\D$/.test(text) && text.split(/\s+/, 4).length > 3);
}

const STACK_FRAME = /^(?:at \S.*[\d)]$|File ".*", line \d|Traceback |[\w.]*(?:Error|Exception): )/;
const STATEMENT =
  /^(?:(?:const|let|var|await|return|import|export|def|function|if|for) |[\w.]+\(.*[;{)]$|[)\]}]+[;,]?$)/;

/** Whether a line looks like source code or part of a stack trace. */
export function isCode(line: string): boolean {
  const text = line.slice(0, 500).trim();
  return STACK_FRAME.test(text) || STATEMENT.test(text);
}
