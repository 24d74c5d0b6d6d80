/** What a field holds: a job's failure, the reader's own data, or a logged message. */
export type Role = 'failure' | 'data' | 'message';

/** A quoted string, or a line of the text around the strings. */
export interface Fragment {
  readonly text: string;
  /** Undefined for text that is not in any field. */
  readonly role: Role | undefined;
}

const FAILURE_FIELD = /^(?:failed_?Reason|stacktrace|defa|deferredFailure|error_message)$/i;
const DATA_FIELD = /^(?:(?:job_?)?(?:data|id|name)|return_?value|opts|progress|args|kwargs|payload|member|value)$/i;
const MESSAGE_FIELD =
  /^(?:log|code|text|textPayload|details?)$|(?:msg|message|err|errors?|stack|trace|reason|cause|exception)$/i;

export function roleOfField(name: string): Role | undefined {
  if (FAILURE_FIELD.test(name)) return 'failure';
  if (DATA_FIELD.test(name)) return 'data';
  return MESSAGE_FIELD.test(name) ? 'message' : undefined;
}

const TOKEN = /"(?:[^"\\\n]|\\.)*"?|(?<!\w)b?'(?:[^'\\\n]|\\.)*'?|`[^`\n]*`?|[[\]{}]/g;
const SEPARATOR = /[\s"':=>,\]]/;
const MAX_FIELD_LENGTH = 40;

/** The role of the field whose name precedes a value, as in `a: …`, `"a" => …`, `a=…` or `"a","…"`. */
function roleBefore(text: string, valueStart: number): Role | undefined {
  const limit = Math.max(0, valueStart - MAX_FIELD_LENGTH);
  let end = valueStart;
  while (end > limit && SEPARATOR.test(text[end - 1]!)) end -= 1;
  let start = end;
  while (start > limit && /\w/.test(text[start - 1]!)) start -= 1;
  const role = roleOfField(text.slice(start, end));
  return role === 'message' && !/[:=]/.test(text.slice(end, valueStart)) ? undefined : role;
}

/**
 * Splits an entry by the fields that its text is in. It accepts JSON, Node's and Python's object notation and
 * key=value pairs, whether complete or not. Anything nested in a job's data is data, whatever its field is called.
 * @param isRelevant selects the strings to return
 */
export function splitFragments(text: string, isRelevant: (text: string) => boolean): Fragment[] {
  const fragments: Fragment[] = [];
  const enclosing: (Role | undefined)[] = [];
  let outside = '';
  let position = 0;
  for (const match of text.matchAll(TOKEN)) {
    const [token] = match;
    const outer = enclosing.at(-1);
    const inherited = outer === 'message' ? undefined : outer;
    if (!inherited) outside += text.slice(position, match.index);
    position = match.index + token.length;
    if (token === '{' || token === '[') {
      enclosing.push(inherited ?? roleBefore(text, match.index));
      outside += token;
    } else if (token === '}' || token === ']') {
      enclosing.pop();
      outside += token;
    } else if (isRelevant(token)) {
      const role = inherited ?? roleBefore(text, match.index) ?? outer ?? (enclosing.length > 0 ? 'data' : undefined);
      if (role) fragments.push({ text: token.replace(/^b?./, ''), role });
      else outside += token;
    } else if (!inherited) outside += token;
  }
  if (enclosing.at(-1) !== 'data') outside += text.slice(position);
  for (const line of outside.split('\n')) fragments.push({ text: line, role: undefined });
  return fragments;
}
