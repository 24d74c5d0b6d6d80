/** One `SYNTAX; summary` line per command, by group. `[ ]` is optional, `< >` is a choice and `...` repeats. */
export const HELP_TABLE: Readonly<Record<string, string>> = {
  'sorted-set': `
ZADD key [NX | XX] [GT | LT] [CH] [INCR] score member [score member ...]; Adds members or updates their scores
ZINCRBY key increment member; Increments a member's score
ZREM key member [member ...]; Removes members and returns how many were removed
ZCARD key; Counts the members
ZSCORE key member; Returns a member's score
ZMSCORE key member [member ...]; Returns the scores of several members
ZRANK key member [WITHSCORE]; Returns a member's rank, where 0 is the lowest score
ZREVRANK key member [WITHSCORE]; Returns a member's rank, where 0 is the highest score
ZRANGE key start stop [BYSCORE | BYLEX] [REV] [LIMIT offset count] [WITHSCORES]; Returns a range of members by rank, score or lexicographic order
ZREVRANGE key start stop [WITHSCORES]; Returns a range of members by rank, highest score first
ZRANGEBYSCORE key min max [WITHSCORES] [LIMIT offset count]; Returns the members in a score range
ZREVRANGEBYSCORE key max min [WITHSCORES] [LIMIT offset count]; Returns the members in a score range, highest first
ZRANGEBYLEX key min max [LIMIT offset count]; Returns the members in a lexicographic range (all scores must be equal)
ZREVRANGEBYLEX key max min [LIMIT offset count]; Like ZRANGEBYLEX, but in reverse order
ZRANGESTORE dst src min max [BYSCORE | BYLEX] [REV] [LIMIT offset count]; Stores the result of ZRANGE in a key
ZCOUNT key min max; Counts the members in a score range
ZLEXCOUNT key min max; Counts the members in a lexicographic range
ZREMRANGEBYRANK key start stop; Removes the members in a range of ranks
ZREMRANGEBYSCORE key min max; Removes the members in a score range
ZREMRANGEBYLEX key min max; Removes the members in a lexicographic range
ZPOPMIN key [count]; Pops the members with the lowest scores
ZPOPMAX key [count]; Pops the members with the highest scores
ZMPOP numkeys key [key ...] <MIN | MAX> [COUNT count]; Pops members from the first non-empty sorted set
BZPOPMIN key [key ...] timeout; Like ZPOPMIN, but blocks until a member is available
BZPOPMAX key [key ...] timeout; Like ZPOPMAX, but blocks until a member is available
BZMPOP timeout numkeys key [key ...] <MIN | MAX> [COUNT count]; Like ZMPOP, but blocks until a member is available
ZRANDMEMBER key [count [WITHSCORES]]; Returns random members
ZSCAN key cursor [MATCH pattern] [COUNT count]; Iterates over a sorted set in batches
ZUNION numkeys key [key ...] [WEIGHTS weight [weight ...]] [AGGREGATE <SUM | MIN | MAX>] [WITHSCORES]; Returns the union of the sets
ZINTER numkeys key [key ...] [WEIGHTS weight [weight ...]] [AGGREGATE <SUM | MIN | MAX>] [WITHSCORES]; Returns the members common to all the sets
ZDIFF numkeys key [key ...] [WITHSCORES]; Returns the members of the first set that aren't in any of the others
ZUNIONSTORE dst numkeys key [key ...] [WEIGHTS weight [weight ...]] [AGGREGATE <SUM | MIN | MAX>]; Stores the result of ZUNION in a key
ZINTERSTORE dst numkeys key [key ...] [WEIGHTS weight [weight ...]] [AGGREGATE <SUM | MIN | MAX>]; Stores the result of ZINTER in a key
ZDIFFSTORE dst numkeys key [key ...]; Stores the result of ZDIFF in a key
ZINTERCARD numkeys key [key ...] [LIMIT limit]; Counts the members common to all the sets`,
  string: `
GET key; Returns the value
SET key value [NX | XX] [GET] [EX seconds | PX milliseconds | EXAT unix-seconds | PXAT unix-milliseconds | KEEPTTL]; Sets a string value, overwriting a key of any type
SETNX key value; Sets the value only if the key doesn't exist
SETEX key seconds value; Sets the value with a TTL in seconds
PSETEX key milliseconds value; Sets the value with a TTL in milliseconds
GETSET key value; Sets the value and returns the old one
GETDEL key; Returns the value and deletes the key
GETEX key [EX seconds | PX milliseconds | EXAT unix-seconds | PXAT unix-milliseconds | PERSIST]; Returns the value and optionally changes its TTL
MGET key [key ...]; Returns several values
MSET key value [key value ...]; Sets several values
MSETNX key value [key value ...]; Sets several values only if none of the keys exist
STRLEN key; Returns a string's length in bytes
APPEND key value; Appends to a string
GETRANGE key start end; Returns a substring
SUBSTR key start end; Deprecated alias of GETRANGE
SETRANGE key offset value; Overwrites part of a string
INCR key; Increments an integer by 1
INCRBY key increment; Increments an integer by the given amount
DECR key; Decrements an integer by 1
DECRBY key decrement; Decrements an integer by the given amount
INCRBYFLOAT key increment; Increments a number by a floating-point amount`,
  list: `
LPUSH key element [element ...]; Pushes elements onto the left end of a list
RPUSH key element [element ...]; Pushes elements onto the right end of a list
LPUSHX key element [element ...]; Like LPUSH, but only if the list exists
RPUSHX key element [element ...]; Like RPUSH, but only if the list exists
LPOP key [count]; Pops elements from the left end of a list
RPOP key [count]; Pops elements from the right end of a list
LMPOP numkeys key [key ...] <LEFT | RIGHT> [COUNT count]; Pops elements from the first non-empty list
BLPOP key [key ...] timeout; Like LPOP, but blocks until an element is available
BRPOP key [key ...] timeout; Like RPOP, but blocks until an element is available
BLMPOP timeout numkeys key [key ...] <LEFT | RIGHT> [COUNT count]; Like LMPOP, but blocks until an element is available
LMOVE source destination <LEFT | RIGHT> <LEFT | RIGHT>; Moves an element from one list to another
BLMOVE source destination <LEFT | RIGHT> <LEFT | RIGHT> timeout; Like LMOVE, but blocks until an element is available
RPOPLPUSH source destination; Moves an element from the right end of one list to the left end of another
BRPOPLPUSH source destination timeout; Like RPOPLPUSH, but blocks until an element is available
LLEN key; Counts the elements
LRANGE key start stop; Returns the elements in an index range
LTRIM key start stop; Trims a list to an index range
LINDEX key index; Returns the element at an index
LSET key index element; Replaces the element at an index
LINSERT key <BEFORE | AFTER> pivot element; Inserts an element before or after another
LREM key count element; Removes occurrences of an element
LPOS key element [RANK rank] [COUNT matches] [MAXLEN length]; Finds the index of an element`,
  hash: `
HSET key field value [field value ...]; Sets fields in a hash
HMSET key field value [field value ...]; Deprecated form of HSET
HSETNX key field value; Sets a field only if it doesn't exist
HGET key field; Returns a field's value
HMGET key field [field ...]; Returns the values of several fields
HGETALL key; Returns all fields with their values
HKEYS key; Returns the names of all fields
HVALS key; Returns the values of all fields
HLEN key; Counts the fields
HSTRLEN key field; Returns the length of a field's value in bytes
HEXISTS key field; Checks whether a field exists
HDEL key field [field ...]; Deletes fields
HINCRBY key field increment; Increments a field by an integer
HINCRBYFLOAT key field increment; Increments a field by a floating-point amount
HRANDFIELD key [count [WITHVALUES]]; Returns random fields
HSCAN key cursor [MATCH pattern] [COUNT count]; Iterates over a hash in batches`,
  set: `
SADD key member [member ...]; Adds members
SREM key member [member ...]; Removes members
SCARD key; Counts the members
SISMEMBER key member; Checks whether a member is in the set
SMISMEMBER key member [member ...]; Checks which of the given members are in the set
SMEMBERS key; Returns all members
SMOVE source destination member; Moves a member to another set
SPOP key [count]; Pops random members
SRANDMEMBER key [count]; Returns random members
SUNION key [key ...]; Returns the union of the sets
SINTER key [key ...]; Returns the members common to all the sets
SDIFF key [key ...]; Returns the members of the first set that aren't in any of the others
SUNIONSTORE destination key [key ...]; Stores the result of SUNION in a key
SINTERSTORE destination key [key ...]; Stores the result of SINTER in a key
SDIFFSTORE destination key [key ...]; Stores the result of SDIFF in a key
SINTERCARD numkeys key [key ...] [LIMIT limit]; Counts the members common to all the sets
SSCAN key cursor [MATCH pattern] [COUNT count]; Iterates over a set in batches`,
  stream: `
XADD key [NOMKSTREAM] [<MAXLEN | MINID> [= | ~] threshold [LIMIT count]] <* | id> field value [field value ...]; Appends an entry to a stream
XLEN key; Counts the entries
XRANGE key start end [COUNT count]; Returns the entries between two ids
XREVRANGE key end start [COUNT count]; Returns the entries between two ids, newest first
XREAD [COUNT count] [BLOCK milliseconds] STREAMS key [key ...] id [id ...]; Returns the entries after an id, optionally blocking until one arrives
XDEL key id [id ...]; Deletes entries
XTRIM key <MAXLEN | MINID> [= | ~] threshold [LIMIT count]; Drops the oldest entries
XSETID key last-id [ENTRIESADDED entries-added] [MAXDELETEDID max-deleted-id]; Sets a stream's last id`,
  keys: `
DEL key [key ...]; Deletes keys
UNLINK key [key ...]; Deletes keys
EXISTS key [key ...]; Counts how many of the given keys exist
TOUCH key [key ...]; Marks keys as accessed and returns how many exist
TYPE key; Returns a key's type
KEYS pattern; Returns the keys that match a pattern
RANDOMKEY; Returns a random key
SCAN cursor [MATCH pattern] [COUNT count] [TYPE type]; Iterates over all keys in batches
RENAME key newkey; Renames a key
RENAMENX key newkey; Renames a key only if the new name is unused
EXPIRE key seconds [NX | XX | GT | LT]; Sets a key's TTL in seconds
PEXPIRE key milliseconds [NX | XX | GT | LT]; Sets a key's TTL in milliseconds
EXPIREAT key unix-seconds [NX | XX | GT | LT]; Sets a key's expiry time in Unix seconds
PEXPIREAT key unix-milliseconds [NX | XX | GT | LT]; Sets a key's expiry time in Unix milliseconds
TTL key; Returns a key's remaining TTL in seconds
PTTL key; Returns a key's remaining TTL in milliseconds
EXPIRETIME key; Returns a key's expiry time in Unix seconds
PEXPIRETIME key; Returns a key's expiry time in Unix milliseconds
PERSIST key; Stops a key from expiring`,
  scripting: `
EVAL script numkeys [key [key ...]] [arg [arg ...]]; Runs a Lua script, which you can then step through
EVAL_RO script numkeys [key [key ...]] [arg [arg ...]]; Runs a read-only script
EVALSHA sha1 numkeys [key [key ...]] [arg [arg ...]]; Runs a cached script
EVALSHA_RO sha1 numkeys [key [key ...]] [arg [arg ...]]; Runs a cached read-only script
SCRIPT <LOAD | EXISTS | FLUSH | KILL> [argument ...]; Manages the script cache`,
  transactions: `
MULTI; Starts a transaction, which queues commands until EXEC
EXEC; Runs the queued commands atomically
DISCARD; Cancels the transaction
WATCH key [key ...]; Makes EXEC abort if any of these keys change first
UNWATCH; Stops watching all keys`,
  server: `
PING [message]; Returns PONG, or the message if you pass one
ECHO message; Returns the message
TIME; Returns the server time, which you control in the playground
SELECT index; Selects a database, from 0 to 15
DBSIZE; Counts the keys
PUBLISH channel message; Sends a message to a channel's subscribers (the playground has none)
FLUSHALL [ASYNC | SYNC]; Deletes every key in every database
FLUSHDB [ASYNC | SYNC]; Deletes every key in the selected database
INFO [section [section ...]]; Returns server information
CONFIG <GET | SET | RESETSTAT> [argument ...]; Returns server settings (read-only in the playground)
COMMAND [COUNT | LIST | INFO] [argument ...]; Describes the supported commands
CLIENT <ID | GETNAME | SETNAME | SETINFO | INFO | LIST | UNBLOCK | GETREDIR | NO-EVICT | NO-TOUCH> [argument ...]; Inspects or configures client connections
HELLO [protover [AUTH user password] [SETNAME name]]; Performs the connection handshake
AUTH [username] password; Authenticates the connection (not needed in the playground)
RESET; Resets the connection's state
QUIT [anything ...]; Closes the connection (the playground reconnects immediately)`,
};
