/** Stands for a part of the reader’s command that can’t be reproduced, such as `ssh host`. */
export const OMITTED_WRAPPER = '…';

/** Matches from the start of a command such as `docker exec`. */
export const CONTAINER_EXEC =
  /(?<![\w.-])(?:sudo +)?(?:(?:microk8s|k3s)[ .])?(?:(?:docker|podman)(?:-compose)?|nerdctl|kubectl|oc|k)(?:\.exe)? +(?=-|compose |container |exec )/;

/** Options that choose the container or how to run in it. Each has a value. */
const DOCKER_OPTIONS =
  /^(?:-[cfnpuw]|--(?:context|connection|namespace|file|env-file|profile|project-(?:name|directory)|index|user|workdir))$/;
const KUBECTL_OPTIONS = /^(?:-[cn]|--(?:namespace|container|context|cluster|kubeconfig|user|as))$/;
/** Options whose values may be secret, and which don’t change the container that is reached. */
const SECRET_OPTIONS = /^(?:-e|--env|--token)$/;
const TERMINAL_FLAGS = /^(?:-[itTq]+|--(?:interactive|stdin|tty|no-tty|no-TTY|quiet)(?:=\w+)?)$/;
const VALUE = /^(?!-)(?!.*:.*@)[\p{L}\d_ ./\\:@~+-]{1,260}$/u;

export interface ContainerCommand {
  /** Rebuilt from an allow-list, without secrets or terminal flags. */
  readonly prefix: readonly string[];
  /** What runs in the container. */
  readonly command: readonly string[];
}

/** Splits words that start with {@link CONTAINER_EXEC}. Returns undefined if the prefix can’t be rebuilt faithfully. */
export function parseContainerCommand(words: readonly string[]): ContainerCommand | undefined {
  const rest = [...words];
  const prefix = rest.splice(0, rest.findIndex((word) => !/^(?:sudo|microk8s|k3s)$/.test(word)) + 1);
  const isKubernetes = !/docker|podman|nerdctl/.test(prefix.at(-1) ?? '');
  let expected: 'exec' | 'container' | 'command' = 'exec';
  // kubectl also accepts options after the pod.
  const hasTrailingOption = (): boolean => isKubernetes && /^-(?!-$)/.test(rest[0] ?? '');
  while (expected !== 'command' || hasTrailingOption()) {
    const word = rest.shift() ?? '';
    if (TERMINAL_FLAGS.test(word)) continue;
    const [, name, attached] = /^(--[\w-]+|-\w)=?(.*)$/.exec(word) ?? [];
    const value = name === undefined ? word : attached || (rest.shift() ?? '');
    if (SECRET_OPTIONS.test(name ?? '')) continue;
    if (!VALUE.test(value)) return undefined;
    if (name !== undefined) {
      if (!(isKubernetes ? KUBECTL_OPTIONS : DOCKER_OPTIONS).test(name)) return undefined;
      prefix.push(name);
    } else if (expected === 'container') expected = 'command';
    else if (word === 'exec') expected = 'container';
    else if (word !== 'compose' && word !== 'container') return undefined;
    prefix.push(value);
  }
  while (/^(?:--$|env$|\w+=)/.test(rest[0] ?? '')) rest.shift();
  return { prefix: isKubernetes ? [...prefix, '--'] : prefix, command: rest };
}
