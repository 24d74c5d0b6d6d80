/** Matches the program's name in a shell command, but not a container of the same name in front of it. */
export const CLI = /(?:^|[\s/\\"'`(;&|@>])(?:redis\d?|valkey|keydb)-cli(?:\.exe)?(?=$|[\s"'`])(?! (?:-- )?\w+-cli\b)/;
/** Matches a whole word that names the program, with or without an absolute path. */
export const PROGRAM = /^(?:\/[\w./-]*\/)?(?:redis\d?|valkey|keydb)-cli$/;

const TAKES_VALUE = new Set(
  `-h -p -t -s -a -u -r -i -n -d -D -X --user --pass --password --sni --cacert --cacertdir --cert --key --tls-ciphers
  --tls-ciphersuites --show-pushes --pattern --quoted-pattern --count --memkeys-samples --eval --name`.split(/\s+/),
);

export interface CliArguments {
  /** Flags have an empty value. */
  readonly options: ReadonlyMap<string, string>;
  readonly command: readonly string[];
}

/** Separates redis-cli's own options from the command that follows them. */
export function parseCliArguments(words: readonly string[]): CliArguments {
  const options = new Map<string, string>();
  let at = 0;
  while (words[at]?.startsWith('-')) {
    const name = words[at++]!;
    options.set(name, TAKES_VALUE.has(name) ? (words[at++] ?? '') : '');
  }
  return { options, command: words.slice(at) };
}
