import {
  asCode,
  CLI,
  ENCODED_PASSWORD,
  expandUrl,
  OMITTED_WRAPPER,
  parseCliArguments,
  parseConnection,
  quotePath,
  shellWords,
  splitConnection,
  toCommandLine,
  type Client,
  type InspectionResult,
} from '#engine/diagnosis/index.ts';

export type SnapshotForm = Readonly<Record<'name' | 'prefix' | 'connection', string>>;

export const EMPTY_FORM: SnapshotForm = { name: '', prefix: 'bull', connection: '' };

/** Fills in the form from a paste. A connection is kept until a paste names another connection or queue. */
export function prefillForm(form: SnapshotForm, { subjects, connection }: InspectionResult): SnapshotForm {
  const { name, prefix } = subjects.find(({ queue }) => queue)?.queue ?? form;
  const isSameQueue = form.name === '' || (name === form.name && prefix === form.prefix);
  return { name, prefix, connection: connection ? joinOptions(connection) : isSameQueue ? form.connection : '' };
}

/** Says which of the typed options the command uses. It never repeats the others, which may be secret. */
export function describeConnection(text: string): { readonly note: string; readonly isUnderstood: boolean } {
  const kept = parseConnection(text);
  const client = splitConnection(kept);
  const { container, options, isElsewhere } = client;
  const used = kept.filter((word) => word !== OMITTED_WRAPPER);
  const line = expandUrl(toCommandLine(text));
  const isUnderstood = !isElsewhere && isFullyParsed(line, client);
  const needsPassword = options.includes('--askpass');
  const sentences = [
    container.length + options.length > 0 && `The command uses ${asCode(joinOptions(used))}.`,
    needsPassword && 'It will ask for your password.',
    line.includes(ENCODED_PASSWORD) && 'The password in the URL is percent-encoded, so type it decoded.',
    ...(container.length > 0
      ? [
          needsPassword && 'Don’t redirect its output to a file, because that would hide the prompt.',
          needsPassword &&
            container.at(-1) === '--' &&
            'If a proxy refuses the command as too long (HTTP 414), open a shell in the pod and run it there without the prefix.',
          options.some((word) => word.startsWith('~')) &&
            '`~` means your home folder on this machine, so use the full path of a file in the container.',
        ]
      : []),
    isElsewhere
      ? 'Part of your command, such as `ssh`, `sh -c` or an unknown option, can’t be kept. Open a shell on that machine or in that container and run the command there, or it may reach the wrong Redis.'
      : !isUnderstood &&
        'Some of what you entered was not understood and was left out. Use `-h host -p port`, a `redis://` URL, or a `docker exec` or `kubectl exec` command.',
  ];
  return { note: sentences.filter(Boolean).join(' '), isUnderstood };
}

const joinOptions = (words: readonly string[]): string =>
  words.map((word) => (word === OMITTED_WRAPPER ? word : quotePath(word))).join(' ');

/** Defaults and passwords, which are left out on purpose. */
const OMITTED = /^(?:-h 127\.0\.0\.1|-p 6379|-n 0|--user default|(?:-a|--pass|--password|--no-auth-warning) .*)$/;
/** A program in front of redis-cli, which could run it anywhere. */
const UNKNOWN_WRAPPER = /^(?!sudo\b|.*[$#%>❯](?: |$))[a-z][\w.-]*(?: |$)/;

function isFullyParsed(line: string, { container, options: kept }: Client): boolean {
  const parts = line.split(CLI);
  if (container.length === 0 && parts.length > 1 && UNKNOWN_WRAPPER.test(parts[0]!)) return false;
  const hasAddress = kept.includes('-h') || kept.includes('-s') || /^127\.0\.0\.1(?::\d+>|$)/.test(line);
  const { words, rest } = shellWords(parts.at(-1)!);
  const startsWithAddress = words[0]?.startsWith('-') === false;
  if (startsWithAddress && !hasAddress) return false;
  const { options, command } = parseCliArguments(words.slice(startsWithAddress ? 1 : 0));
  return (
    command.length === 0 &&
    /^>?$/.test(rest) &&
    [...options].every(([name, value]) => kept.includes(name) || OMITTED.test(`${name} ${value}`))
  );
}
