/** Recognises a pasted Lua script, for both the inspector and the playground. */

const MAX_LENGTH = 200_000;
const MAX_LINE = 300;

const STRING_OR_COMMENT = /--\[\[[^]*?(?:\]\]|$)|--.*|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?/g;
/** A first line that only Lua has. */
const LUA_START =
  /^(?:#!lua\b|local (?:function \w|\w+\s*(?:[=,;]|$))|if\b.*[=<>(#[].*\bthen\b|(?:for|while) [^;]*[=<>(][^;]*\bdo\b|while true do\b|return(?: ?[\d{("#-]| \w+[.(]| (?:nil|true|false)$))/;
/** A first line that other languages have too. */
const STATEMENT = /^(?:(?:return|function|if|for|while|repeat|do)\b|[\w.]+ ?\(|\w+(?:, ?\w+)* ?=)/;
/** Prompts, replies, commands, errors and the syntax of other languages. */
const NOT_LUA =
  /^(?:\S*:\d+\S*> |[>$] |\d+\) |\((?:integer|error|nil)\)|[A-Z]{3,} [\w"]|\w*Error:|(?:const|let|var|import|def) \w)|redis-cli|=>|\bawait |""""|`|<</;

/** Whether text uses the API that Redis gives to scripts. */
export const usesScriptApi = (text: string): boolean =>
  /\b(?:(?:redis|server)\.p?call ?\(|(?:KEYS|ARGV)\[)|[#(](?:KEYS|ARGV)\b/.test(text);

/** Returns the script, without any Markdown fences, if the whole paste is Lua. */
export function findLuaScript(paste: string): string | undefined {
  if (paste.length > MAX_LENGTH) return undefined;
  const script = paste
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/^(?:```|~~~)\w*$/gm, '')
    .trim();
  const code = script.replace(STRING_OR_COMMENT, (found) => (found.startsWith('--') ? '' : '""')).trim();
  const lines = code.split('\n').map((line) => line.trim().slice(0, MAX_LINE));
  const isLua = LUA_START.test(lines[0]!) || (STATEMENT.test(lines[0]!) && usesScriptApi(code));
  return isLua && !lines.some((line) => NOT_LUA.test(line)) ? script : undefined;
}
