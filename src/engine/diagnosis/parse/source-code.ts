/** JavaScript or TypeScript that makes up most of a paste. */
export interface SourceCode {
  /** Without any Markdown around it. */
  readonly text: string;
  /** The paste without its string literals, in which an error message is not a report of that error. */
  readonly withoutStrings: string;
  /** Whether the paste has nothing else, such as an error or the program’s output. */
  readonly isAlone: boolean;
  /** Whether it only has literals and one-line calls, which can be a way to show data. */
  readonly mayBeData: boolean;
}

/** Only the start of a long paste is examined. */
const MAX_LENGTH = 200_000;
const MAX_LINE = 300;

const FENCED = /^```.*\n([^]*?)(?:^```|(?![^]))/gm;
const STRING_OR_COMMENT =
  /\/\/.*|^#!.*|\/\*[^]*?(?:\*\/|(?![^]))|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?|`(?:\\[^]|[^`\\])*`?/gm;
/** Stack frames, error reports, prompts and redis-cli’s replies can all appear next to code. */
const OUTPUT =
  /^(?:at .*(?::\d+|\))(?: \{)?$|(?:Uncaught )?(?:[A-Z][\w.]*)?Error(?: \[\w+\])?: |\S*> \w|\$ |\d+\) |\^+$)/;
const OTHER_LANGUAGE =
  /^(?:(?:async )?def |from \S+ import |func |fn |package |using \w+[.;]|local |end$|<\?php|\$\w+(?:->| = ))|\.await\b|\w::\w|:= /;
/** Syntax that Redis clients in other languages don’t share. */
const JAVASCRIPT =
  /^(?:export )?(?:const|let) (?:[\w$]+ ?[=:;]|[{[])|^import .*""|^\} from ""|\brequire\(""|\) ?=>|\bfunction\b[ *\w]*\(|\bnew (?:Queue\w*|Worker|FlowProducer|\w*Redis)\b|\bawait [\w.]+[(<]|\bconsole\.\w+\(|\bthis\.\w|\bmodule\.exports\b|^export \w+ |\b\w*(?:[qQ]ueue|[wW]orker|job|redis)\.\w+\(.*(?:[;{]$|\{ ?\w+:)| [=!]== /;
const STATEMENT =
  /^(?:(?:import|export|const|let|var|await|async|return|throw|function|class|interface|enum|type|declare|new|private|public|protected|static) [^ ]|(?:if|for|while|switch|catch) ?(?:await )?\(|(?:try|else|do|finally)\b.*\{|@?[\w$.?]+(?:<.*>)?\(|[\w$.]+ [-+|?]*= |\((?:async|\(|function)|[)\]}.?:|&]|""(?:;|$)(?<=;)|(?:break|continue|return);|\w+(?:\+\+|--))/;
const DATA = /^(?:(?:const|let|var) \w+ = [[{]|(?:await )?\w+\.\w+\(.*\);?$)/;

const isComment = (token: string): boolean => /^[/#]/.test(token);

/** Returns undefined for anything else, including stack traces, logs and REPL sessions that quote code. */
export function findSourceCode(paste: string): SourceCode | undefined {
  const head = paste.slice(0, MAX_LENGTH).replaceAll('\r', '').trimEnd();
  const unfenced = head.replaceAll(/^```.*/gm, '');
  const lines = unfenced.replace(STRING_OR_COMMENT, (found) => (isComment(found) ? '' : '""')).split('\n');
  const count = { code: 0, other: 0 };
  let [isCode, isJavaScript, mayBeData] = [false, false, true];
  let [depth, indent] = [0, Infinity];
  for (const line of lines) {
    const text = line.trim().slice(0, MAX_LINE);
    if (text === '') continue;
    if (OUTPUT.test(text) || OTHER_LANGUAGE.test(text)) return undefined;
    // A line inside brackets, or indented under a statement, is of the same kind as the line that began it.
    if (depth === 0 && !(isCode && line.search(/\S/) > indent)) {
      isCode = STATEMENT.test(text);
      indent = line.search(/\S/);
      mayBeData &&= DATA.test(text);
    }
    count[isCode ? 'code' : 'other'] += 1;
    isJavaScript ||= isCode && JAVASCRIPT.test(text);
    depth = Math.max(0, depth + line.split(/[([{]/).length - line.split(/[)\]}]/).length);
  }
  if (!isJavaScript || count.code < count.other) return undefined;
  const blocks = head.includes('```')
    ? Array.from(paste.replaceAll('\r', '').matchAll(FENCED), ([, code]) => code)
    : [];
  // A comment after the last statement often shows its output.
  const endsInComment = /^\s*\/\/|\*\/$/.test(head.slice(head.lastIndexOf('\n') + 1));
  return {
    text: blocks.length > 0 ? blocks.join('\n') : paste,
    withoutStrings: unfenced.replace(STRING_OR_COMMENT, (found) => (isComment(found) ? found : '""')),
    isAlone: count.other === 0 && !endsInComment && paste.length <= MAX_LENGTH,
    mayBeData,
  };
}
