/** Stands in for a secret. It is valid in a URL, a string and a setting, so that the code still starts. */
export const PLACEHOLDER = 'removed';

/** JSON may escape the slashes. */
const SCHEME_END = /((?<=[\w}]):\\?\/\\?\/)/;
const INTERPOLATION = /(\$\{[\w.]+\})/;

/** As in `***` or `$1`, with which code hides a login. */
const MASK = /^(?:\*|\$\d)*$/;

type Replacer = (literal: string) => string;

const remove: Replacer = () => PLACEHOLDER;

/** Replaces the user and password of each URL in a text. The user `default` and any `${variable}` stay. */
export function replaceLogins(text: string, replacePassword = remove, replaceUser = remove): string {
  const parts = text.split(SCHEME_END);
  // Only a text that is a URL from its start can have a space in its password.
  const end = /^[\w+.-]+$/.test(parts[0]!) ? /\n/ : /\s/;
  return parts
    .map((part, at) => {
      if (at === 0 || at % 2 === 1) return part;
      const isWeb = /(?:http|ws)s?$/i.test(parts[at - 2]!.slice(-5));
      const length = measureLogin(part.split(end, 1)[0]!, isWeb);
      return length > 0 ? replaceLogin(part.slice(0, length), replacePassword, replaceUser) + part.slice(length) : part;
    })
    .join('');
}

/** Returns the position of the `@` that ends a login, or -1. @param rest what follows `://` */
function measureLogin(rest: string, isWeb: boolean): number {
  const word = rest.split(/\s/, 1)[0]!;
  const authority = word.split(/[/?#]/, 1)[0]!;
  // A web address often has an @ in its path or query.
  if (authority.includes('@')) return (isWeb ? authority : word).lastIndexOf('@');
  if (!authority.includes(':') || authority.startsWith('[')) return -1;
  // An unescaped password can contain anything, including the characters that end a host.
  const hasPort = /:(?:\d+|\$\{[\w.]+\})[,;.)]?$/.test(authority);
  if (hasPort) return isWeb ? -1 : word.lastIndexOf('@');
  return (word.includes('@') ? word : rest).lastIndexOf('@');
}

function replaceLogin(login: string, replacePassword: Replacer, replaceUser: Replacer): string {
  const [user = '', password] = login.split(/:(.*)/s);
  const replaced = user === 'default' ? user : replaceLiterals(user, replaceUser);
  return password === undefined ? replaced : `${replaced}:${replaceLiterals(password, replacePassword)}`;
}

const replaceLiterals = (text: string, replace: Replacer): string =>
  text
    .split(INTERPOLATION)
    .map((piece, at) => (at % 2 === 1 || MASK.test(piece) ? piece : replace(piece)))
    .join('');
