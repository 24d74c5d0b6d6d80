import { hasQueueFields, returnsData, type PasteLines } from './paste-lines.ts';
import type { Entry } from './entries.ts';
import { roleOfField } from './fragments.ts';
import { collectClients, collectFields, mayContainFacts, type ServerFacts } from './server-facts.ts';

const INFO_MARKER =
  /^(?:# (?:Server|Clients|Memory|Persistence|Stats|Replication|CPU|Keyspace|Cluster|\w+stats)\n\w+:\S|db\d+:keys=\d|cmdstat_\S+:calls=)/;
/** Excludes keys such as `my_app:mail:wait` and counts such as `waiting:3`. */
const INFO_LINE =
  /^(?:# [A-Z]\w+(?: \w+)?$|(?:[a-zA-Z\d]+[_-][\w.|-]+|os|hz|role|executable|module|(?:db|listener|slave)\d+):(?:[^:]*$|\w+=|[A-Z]:\\))/;
const SERVER_COMMAND =
  /(?:^|> ?|-cli\b.{0,300} )(?:info(?: \w+)?|config get .{1,200}|client (?:list|info))(?: ?\|.*)?$/i;
const LONE_SETTING = /^(?:\d+\) )?"?(?:maxmemory|maxmemory-policy|maxclients|appendonly)"?$/;
const SETTING_NAME = /^[a-z][\w.-]+$/;
const NUMBERED = /^\d+[)#] /;
const FIRST_NUMBERED = /^1[)#] /;
const JOB_DATA = /(?<![\w/-])(?:data|returnvalue|payload|args)\\?["']?(?:[:,=\t]| +[{|=])/i;

/** Adds an entry to `facts` and blanks it if it is output of INFO, CONFIG GET or CLIENT LIST. */
export function extractServerOutput(paste: PasteLines, { start, end, text }: Entry, facts: ServerFacts): void {
  if (INFO_MARKER.test(text.startsWith('# ') ? `${text}\n${paste.line(end)}` : text)) {
    facts.info_output = 'yes';
    paste.blank(start);
    return;
  }
  if (!mayContainFacts(text) || JOB_DATA.test(text)) return;
  if (roleOfField(paste.line(start - 1).replace(/^\d+\) |"/g, '')) === 'data') return;
  const isPlainRow = /^(?:\w+:|id=)/.test(text);
  const command = isPlainRow ? undefined : paste.commandAt(start);
  if (returnsData(command) || command?.line === start || /\bconfig\W{1,4}set\b/i.test(text)) return;

  const isPair = LONE_SETTING.test(text);
  const content = isPair ? `${text}\n${paste.lines[end]?.trim()}` : text.replace(/(?:\\r)?\\n/g, '\n');
  const count = collectClients(content, facts) || collectFields(content, facts);
  if (count === 0 || hasQueueFields(text) || paste.line(start) === '') return;
  if (NUMBERED.test(text)) blankNumberedReply(paste, start);
  else if (isPair) blankRawSettings(paste, start);
  else paste.blank(start, end);
}

function blankNumberedReply(paste: PasteLines, line: number): void {
  let [start, end] = [line, line + 1];
  while (!FIRST_NUMBERED.test(paste.line(start)) && NUMBERED.test(paste.line(start - 1))) start -= 1;
  while (NUMBERED.test(paste.line(end)) && !FIRST_NUMBERED.test(paste.line(end))) end += 1;
  paste.blank(start, end);
}

/** Blanks alternating names and values, stopping at anything that looks like a member and its timestamp. */
function blankRawSettings(paste: PasteLines, line: number): void {
  const isSetting = (at: number): boolean =>
    SETTING_NAME.test(paste.line(at)) && !/^\d{13,16}$/.test(paste.line(at + 1));
  let [start, end] = [line, line + 2];
  while (isSetting(start - 2)) start -= 2;
  while (isSetting(end)) end += 2;
  paste.blank(start, end);
}

/** Blanks the other INFO lines around the given lines, and the commands that printed them. */
export function blankSurroundingInfo(paste: PasteLines, extracted: readonly number[]): void {
  const isInfo = (at: number): boolean => paste.line(at) === '' || INFO_LINE.test(paste.line(at));
  let end = 0;
  for (const line of extracted) {
    if (line < end) continue;
    let start = line;
    while (start > end && isInfo(start - 1)) start -= 1;
    if (SERVER_COMMAND.test(paste.line(start - 1))) start -= 1;
    end = line;
    while (end < paste.lines.length && isInfo(end)) end += 1;
    paste.blank(start, end);
  }
}
