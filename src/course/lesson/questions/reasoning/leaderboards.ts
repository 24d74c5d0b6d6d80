import { reasoning } from './reasoning.ts';

export const LEADERBOARDS = {
  'two-in-third-place': reasoning({
    prompt:
      'This function runs after every game, and a profile page shows the saved rank. Two players’ profiles both say that they are third. Why?',
    listing: `async function finishGame(player, points) {
  await redis.zincrby('board', points, player);
  const rank = await redis.zrevrank('board', player);
  await db.saveProfile(player, { rank: rank + 1 });
}`,
    answer: 'A saved rank goes stale when someone else overtakes that player.',
    why: 'One game can change many players’ ranks, but line 4 updates only one profile. Call `ZREVRANK` when you show the profile instead of saving its reply.',
    mistakes: {
      'They have the same score, so `ZREVRANK` gives them the same rank.':
        'Every member has its own position, even when scores tie. No two players have the same rank at the same moment.',
      'Redis sorts in the background, so line 3 can read the old order.':
        'The member is in its new position before `ZINCRBY` replies, so line 3 always sees the update.',
      '`ZINCRBY` changes a score, but only `ZADD` moves the member.':
        'Both commands move the member. A sorted set is never out of order.',
    },
  }),

  'nobody-comes-first': reasoning({
    prompt:
      'Four players have 50, 40, 40 and 30 points. This code should rank them 1, 2, 2, 4, but it gives 2, 4, 4, 5. Which change fixes it?',
    listing: `const points = await redis.zscore('board', player);
const ahead = await redis.zcount('board', points, '+inf');
return ahead + 1;`,
    answer: 'Put `(` in front of the points on line 2.',
    why: 'A score range includes its bounds, so line 2 counts the player and everyone tied with them. A bound such as `(40` counts only higher scores.',
    mistakes: {
      'Remove the `+ 1` from line 3.':
        'That fixes the leader, but tied players still count each other, so you get 1, 3, 3, 4.',
      'Use `ZREVRANK` for the count on line 2.':
        '`ZREVRANK` gives every player a different position, so you get 1, 2, 3, 4.',
      'Count from `-inf` up to the points on line 2.':
        'That counts the players with the same or fewer points, so you get 5, 4, 4, 2.',
    },
  }),

  'everyone-above-the-leader': reasoning({
    prompt:
      'A “players to beat” panel lists up to three players just above you. It works for everyone except the leader. What does line 3 return for the leader, and why?',
    listing: `const rank = await redis.zrevrank('board', player);
const start = Math.max(rank - 3, 0);
return redis.zrange('board', start, rank - 1, 'REV');`,
    answer: 'Every player, because a stop of −1 means the last one.',
    why: 'The leader has rank 0, so the range is 0 to −1, which is the whole leaderboard. Return an empty list when the rank is 0.',
    mistakes: {
      'Nobody, because the stop comes before the start.':
        'Redis converts negative indexes before it compares them, and −1 becomes the rank of the last player.',
      'The last three players, because the start is −3.':
        'Line 2 clamps the start to 0. Nothing does the same for the stop.',
      'Only the leader, because Redis treats −1 as rank 0.':
        'Redis doesn’t round a negative index up to 0. It counts back from the end.',
    },
  }),

  'record-goes-down': reasoning({
    prompt:
      '`ann`’s record is 70. Two servers run this code at the same moment, one for a result of 90 and one for 80, and her record ends up as 80. Which change always keeps the 90?',
    listing: `const best = Number(await redis.zscore('board', player));
if (points > best) {
  await redis.zadd('board', points, player);
}`,
    answer: 'Add the `GT` option on line 3.',
    why: 'Both servers read 70, so both write, and the last write wins. With `GT`, Redis compares and writes in one command, so you don’t need lines 1 and 2 at all.',
    mistakes: {
      'Add the `NX` option on line 3.':
        '`NX` only adds new players. `ann` is already there, so her record would stay at 70.',
      'Use `ZINCRBY` to add `points - best`.':
        'Both servers read 70, so one adds 20 and the other adds 10. She would get 100, which she never scored.',
      'Read the score again just before line 3.': 'The other server can still write between that read and your write.',
    },
  }),

  'limit-never-reached': reasoning({
    prompt:
      'This Lua script should allow each user five login attempts a minute, but it never rejects one. `key` is that user’s sorted set, and `now` is in milliseconds. Which line is at fault?',
    listing: `redis.call('ZREMRANGEBYSCORE', key, '-inf', now - 60000)
if redis.call('ZCARD', key) >= 5 then return 0 end
redis.call('ZADD', key, now, user)
redis.call('PEXPIRE', key, 60000)
return 1`,
    answer: 'Line 3, because every attempt overwrites the previous one.',
    why: 'A sorted set holds one score per member, so adding `user` again only updates its time, and the count never exceeds 1. Each attempt needs a unique member.',
    mistakes: {
      'Line 1, because starting at `-inf` removes every attempt.':
        'The range ends a minute ago, so it removes only the attempts that have left the window.',
      'Line 2, because other attempts can run before line 3 does.':
        'That race exists with separate commands, but nothing can interrupt a script.',
      'Line 4, because setting the expiry again empties the set.':
        '`PEXPIRE` only moves the deadline. The key disappears after a whole minute with no accepted attempt.',
    },
  }),
};
