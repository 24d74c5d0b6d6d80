import type { KnownMessage } from '../known-message.ts';

const NO_ROLLBACK = 'Redis doesn’t undo the writes that the script made before it failed.';
const lesson = '/r4-01/zrangebyscore-promotion/';

/** Errors from Lua itself. They come last in the table, because a script also passes on the errors of its commands. */
export const SCRIPTS = {
  'script-unpack': {
    patterns: ['too many results to unpack'],
    severity: 'problem',
    title: 'A Lua script passed too many values to `unpack`.',
    cause: `Lua can only unpack about 8,000 values, so a script that moves every due job in one call fails once there is a backlog. ${NO_ROLLBACK}`,
    fix: 'In your own script, add `LIMIT 0 1000` to the range and handle one batch per call. Remove only the members that the range returned, because `ZREMRANGEBYSCORE` would also delete the rest. If the script belongs to a library, pass it smaller batches or look for a fix in a newer version.',
    lesson,
  },
  'script-nil': {
    patterns: [
      'attempt to compare number with nil',
      'attempt to compare nil with',
      'attempt to compare string with nil',
      'attempt to compare two nil values',
    ],
    severity: 'problem',
    title: 'A Lua script compared a value that was missing.',
    cause: `An argument that wasn’t passed is \`nil\`, and so is the result of \`tonumber()\` for a missing key or field, or for text that isn’t a number. ${NO_ROLLBACK}`,
    fix: 'The number after `user_script:` is the line that failed, so check where its values come from. If the script belongs to a library, check the numeric options that you pass, and that the library supports your server and its version.',
    lesson,
  },
  'script-failed': {
    patterns: ['user_script:#:'],
    severity: 'warning',
    title: 'A Lua script failed.',
    cause: `The number after \`user_script:\` is the line that failed, and the text after it is the reason. ${NO_ROLLBACK}`,
    fix: 'Check the keys and arguments that the line uses. If the script belongs to a library, use the stack trace to find your call, and check its options.',
    lesson,
  },
} satisfies Record<string, KnownMessage>;
