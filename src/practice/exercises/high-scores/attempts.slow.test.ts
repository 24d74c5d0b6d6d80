import { testAttempts, type Edit } from '../testing/test-attempts.ts';
import { exercise } from './index.ts';

const scoreBy = (score: string): Edit => ["'board', points", `'board', 'GT', ${score}`];
const OVERFLOW = /has scored is \d+, and `\w+` scored \d+ in a game [\d.]+ (?:days|years) later/;
const TIE = /Both have a best of \d+, but `\w+` got there .* earlier/;

testAttempts(exercise, {
  symptom: /ranking was wrong/,
  wrong: {
    'GT without a tie-breaker': [TIE, scoreBy('points')],
    'a tie-breaker without GT': [/you ranked/, ["'board', points", "'board', points * 2 ** 32 - playedAt"]],
    'a multiplier of 100': [OVERFLOW, scoreBy('points * 100 - playedAt')],
    'a multiplier of 1,000': [OVERFLOW, scoreBy('points * 1000 - playedAt')],
    'a multiplier of a million': [OVERFLOW, scoreBy('points * 1e6 - playedAt')],
    'a multiplier that lasts eight years': [OVERFLOW, scoreBy('points * 2 ** 28 - playedAt')],
    'playedAt in milliseconds': [OVERFLOW, scoreBy('points * 2 ** 32 + (2 ** 32 - 1 - playedAt * 1000)')],
    'Date.now() in milliseconds': [OVERFLOW, scoreBy('points * 2 ** 32 + (2 ** 32 - 1 - Date.now())')],
    'its own clock in ms, with room for 116 days': [OVERFLOW, scoreBy('points * 1e10 - Date.now()')],
    'its own clock in seconds, with room for three years': [OVERFLOW, scoreBy('points * 1e8 - Date.now() / 1000')],
    'its own clock in ms, with room for nine years': [OVERFLOW, scoreBy('points * 2 ** 38 - Date.now()')],
    'a multiplier that leaves no precision for the time': [TIE, scoreBy('points * 2 ** 50 - playedAt')],
    'a time that wraps around': [TIE, scoreBy('points * 1e6 - (playedAt % 1e6)')],
    'a time in minutes': [/got there \d s earlier/, scoreBy('points * 2 ** 32 - Math.floor(playedAt / 60)')],
    'the reciprocal of the time': [TIE, scoreBy('points + 1 / playedAt')],
    'adding the time': [TIE, scoreBy('points * 2 ** 32 + playedAt')],
    'a counter in memory': [TIE, scoreBy('points * 1e6 - ++round'), ['const redis', 'let round = 0;\nconst redis']],
    'only the top three': [
      /you returned `\w+ \w+ \w+`\. It should be/,
      scoreBy('points * 2 ** 32 - playedAt'),
      ['0, -1', '0, 2'],
    ],
  },
  sound: {
    'a counter in Redis and ascending scores': [
      ["'board', points", "'board', 'LT', (await redis.incr('round')) - points * 1e6"],
      [", 'REV'", ''],
    ],
    'a decimal multiplier': [scoreBy('points * 1e10 - playedAt')],
    'the time as a fraction': [scoreBy('points + 1 - playedAt / 1e10')],
    'the board’s own clock in seconds': [scoreBy('points * 2 ** 32 - Math.floor(Date.now() / 1000)')],
    'its own clock in ms, with room for 17 years': [scoreBy('points * 2 ** 39 - Date.now()')],
    'milliseconds with enough room for them': [scoreBy('points * 2 ** 42 - playedAt * 1000')],
  },
});
