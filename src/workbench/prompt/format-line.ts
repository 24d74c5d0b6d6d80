import { formatCommand, quote } from '#engine/redis/index.ts';

/** Without quotes, these would be read as a shell's call or as the end of a prompt. */
const MISLEADING = /-cli\b|:\d+>/;
/** After a command's name, these would be read as a Lua call or assignment. */
const LUA_OPERATOR = /^[(=]/;

/** Writes a command so that the playground reads the same command back, and redis-cli does too. */
export function formatLine([name = '', ...args]: readonly string[]): string {
  // In lower case, `echo` or `watch` in front of `redis-cli` is the shell's command.
  const command = args.some((word) => word.includes('-cli'))
    ? name.replace(/^[a-z]+$/, (word) => word.toUpperCase())
    : name;
  const words = args.map((word, index) =>
    MISLEADING.test(word) || (index === 0 && LUA_OPERATOR.test(word)) ? quote(word) : formatCommand([word]),
  );
  return [formatCommand([command]), ...words].join(' ');
}
