-- queue-snapshot: describes one BullMQ queue. It writes nothing and returns no job data.
local queue = KEYS[1]:sub(1, -6) -- KEYS[1] is prefix:name:meta
local out = {version = 2, queue = queue, errors = {}}
local queuedAt, promotedAt, progressAt, promotions = {}, {}, {}, {}

-- Records a refused command and carries on.
local function call(command, ...)
  local reply = redis.pcall(command, ...)
  if type(reply) ~= "table" or not reply.err then return reply or nil end
  local key = reply.err:find("WRONGTYPE") and (...)
  if #out.errors < 10 then table.insert(out.errors, {command = command, wrongType = key}) end
end

local function read(command, key, ...) return call(command, queue .. ":" .. key, ...) end
local function exists(key) return read("EXISTS", key) == 1 end
local function range(key, from, to) return read("ZRANGE", key, from, to, "WITHSCORES") or {} end
local function countBelow(key, score) return read("ZCOUNT", key, "-inf", ("(%.0f"):format(score)) end
local function number(text, pattern) return text and tonumber(text:match(pattern) or "") or nil end
local function decimal(text) return text and number(text, "^%-?[%d.]+$") or nil end
-- Dragonfly gives scores as numbers.
local function asText(score) return type(score) == "number" and ("%.17g"):format(score) or score end

local function readNumbers(key, ...)
  local values = read("HMGET", key, ...) or {}
  local fields = {}
  for i, name in ipairs({...}) do fields[name] = decimal(values[i]) end
  return fields
end

local function readJob(id, score)
  local timestamp, priority, processedOn, finishedOn, atm, stc, options, oldAtm, oldStc = unpack(
    read("HMGET", id, "timestamp", "priority", "processedOn", "finishedOn", "atm", "stc", "opts",
      "attemptsMade", "stalledCounter") or {}) -- The last two are from Bull and older BullMQ.
  return {
    id = id, score = asText(score), priority = decimal(priority),
    queuedAt = queuedAt[id], promotion = promotions[id],
    timestamp = decimal(timestamp), processedOn = decimal(processedOn), finishedOn = decimal(finishedOn),
    atm = decimal(atm) or decimal(oldAtm), stc = decimal(stc) or decimal(oldStc),
    delay = number(options and options:gsub("backoff.:%b{}", ""), "[{,].delay.:([1-9][%d.e+]*)"),
    missing = not (timestamp or exists(id)) or nil,
    isParent = exists(id .. ":processed") or nil,
  }
end

-- The server
local time, info = call("TIME"), call("INFO")
out.now = time and time[1] * 1000 + math.floor(time[2] / 1000)
if info then
  out.info, out.databases = {}, {}
  local names = [[redis_version uptime_in_seconds connected_clients blocked_clients maxclients role
    rejected_connections used_memory maxmemory maxmemory_policy mem_not_counted_for_evict evicted_keys
    aof_enabled aof_last_write_status rdb_last_bgsave_status master_link_status min_slaves_good_slaves
    cluster_enabled errorstat_OOM errorstat_MISCONF errorstat_NOREPLICAS errorstat_READONLY]]
  for name in names:gmatch("%S+") do
    local _, last = info:find(string.char(10) .. name .. ":", 1, true)
    out.info[name] = last and info:match("^%S*", last + 1):match("[%w.-]*$")
  end
  for db in info:gmatch("db(%d+):keys") do table.insert(out.databases, tonumber(db)) end
end

-- Settings and signs of a worker
out.meta = readNumbers("meta", "paused", "concurrency", "max", "duration")
out.hasMeta = exists("meta")
out.hasIdCounter = exists("id")
out.bullPaused = exists("meta-paused")
out.hasMarker = read("ZSCORE", "marker", "0") ~= nil
out.stalledCheckTtl = read("PTTL", "stalled-check")
out.limiterCount = (read("GET", "limiter") or ""):match("^%d+$")
out.limiterTtl = read("PTTL", "limiter")
out.dueCount = out.now and countBelow("delayed", (out.now + 1) * 4096)

-- The latest events, newest first: those of 100 finished jobs, but at most 1,000 or about 250 kB
local LETTERS = {added = "n", duplicated = "d", waiting = "w", active = "a", completed = "c", failed = "f"}
local events, starts, history, nextStart = {truncated = false}, {}, {}, nil
local outcomes, endedAt, succeeded = {}, {}, {}
local finished, runs, totalRun = 0, 0, 0
local function noteEvent(name, id, at, dueAt)
  local letter = LETTERS[name]
  events.newest, events.oldest = events.newest or at, at
  if name == "active" then
    local outcome = outcomes[id]
    if outcome == "requeued" then letter = succeeded[id] and "s" or "r" end
    if outcome == "completed" then
      runs, totalRun = runs + 1, totalRun + endedAt[id] - at
      events.meanRun = math.floor(totalRun / runs)
      events.longestRun = math.max(events.longestRun or 0, endedAt[id] - at)
    end
    events.longestGap, nextStart = math.max(events.longestGap or 0, (nextStart or at) - at), at
    if #starts < 12 then
      table.insert(starts, {job = id, at = at, ended = outcome and {at = endedAt[id], outcome = outcome}})
    end
  elseif name == "waiting" or name == "delayed" then
    if dueAt and promotedAt[id] then letter = promotedAt[id] < dueAt - 5000 and "e" or "p" end
    queuedAt[id], outcomes[id], endedAt[id] = queuedAt[id] or at, "requeued", at
    promotedAt[id] = name == "waiting" and at or nil
  elseif name == "completed" or name == "failed" then
    events[name], outcomes[id], endedAt[id], finished = events[name] or at, name, at, finished + 1
    succeeded[id] = name == "completed"
  elseif name == "progress" then
    progressAt[id] = progressAt[id] or at
  elseif name == "duplicated" and id:find("^repeat:") then
    letter = nil -- Schedulers rely on this.
  elseif name == "duplicated" then
    out.duplicate = out.duplicate or {at = at, job = readJob(id)}
  elseif name == "paused" or name == "resumed" or name == "stalled" then
    events[name] = events[name] or at
  end
  history[#history + 1] = letter
end

-- The adds that deduplication has dropped since a job was last added. The deduplication id is never returned.
local dropped, addedAt, rescheduled, dropEvent
local function noteDrop(name, id, at, deduplicationId)
  if name == "added" and not id:find("^repeat:") then addedAt = at end
  if deduplicationId and id ~= rescheduled and name == (dropEvent or name) then
    dropEvent = name -- BullMQ 5 reports each drop as both deduplicated and debounced.
    dropped = dropped or {count = 0, at = at, ttl = read("PTTL", "de:" .. deduplicationId), job = id}
    dropped.count = dropped.count + 1
  end
  if not deduplicationId then rescheduled = name == "delayed" and id end
end

local cursor, pageSize, total, bytes, log = "+", 5, 0, 0, {}
while true do
  local page = read("XREVRANGE", "events", cursor, "-", "COUNT", pageSize) or {}
  for _, entry in ipairs(page) do
    local values, name, id, dueAt, prev, deduplicationId = entry[2], "", "", nil, nil, nil
    for i = 2, #values, 2 do
      local field, value = values[i - 1], values[i]
      bytes = bytes + #value
      if field == "event" then name = value
      elseif field == "jobId" then id = value
      elseif field == "prev" then prev = value
      elseif field == "deduplicationId" or field == "debounceId" then deduplicationId = value
      elseif field == "delay" then dueAt = number(value, "^(%d+)%.?%d*$") end -- BullMQ 4 adds a fraction.
    end
    local at = tonumber(entry[1]:match("%d+"))
    noteEvent(name, id, at, dueAt)
    if not addedAt then noteDrop(name, id, at, deduplicationId) end
    total = total + 1
    log[total] = {name, id, at, dueAt, prev}
    events.truncated = total % 5 == 0 and (total == 1000 or bytes > 250000 or finished >= 100)
    if events.truncated then break end
  end
  if events.truncated or #page < pageSize then break end
  local ms, sequence = page[#page][1]:match("(%d+)%-(%d+)") -- Redis 6.0 has no exclusive ranges.
  cursor = sequence == "0" and ("%.0f"):format(ms - 1) or ("%s-%.0f"):format(ms, sequence - 1)
  -- Larger pages are faster, but an event can hold a return value of any size.
  pageSize = bytes / total < 250 and math.min(total, 40) or 5
end

-- The same events, oldest first. Only a worker promotes a job, so the wait begins at its due time.
local dueTimes, startedAt, runBefore, lateStarts, sweptAt, lastRun = {}, {}, {}, {}, nil, nil
local ENDS_RUN = {completed = true, failed = true, delayed = true, waiting = true}
local function lateness(start)
  return start.at - math.min(start.promotion.dueAt or start.at, start.promotion.at)
end
for i = total, 1, -1 do
  local name, id, at, dueAt, prev = unpack(log[i], 1, 5)
  if startedAt[id] and ENDS_RUN[name] then
    lastRun, startedAt[id] = {id = id, from = startedAt[id], to = at}, false
  end
  if name == "delayed" then
    dueTimes[id], promotions[id] = dueAt and math.max(dueAt, at), nil
  elseif name == "waiting" then
    promotions[id] = prev == "delayed" and {at = at, dueAt = dueTimes[id], sweptAt = sweptAt} or nil
    -- A scheduled run that is already due skips the delayed set.
    local isNewRun = not prev and startedAt[id] == nil and id:find("^repeat:")
    if isNewRun then promotions[id] = {at = at, dueAt = at} end
    runBefore[id] = lastRun
  elseif name == "active" then
    local start = promotions[id] and {id = id, at = at, promotion = promotions[id], runBefore = runBefore[id]}
    local isLate = start and lateness(start) > 10000
    if isLate and at >= starts[1].at - 900000 then table.insert(lateStarts, start) end
    sweptAt, startedAt[id] = at, at
  end
end
table.sort(lateStarts, function(a, b) return lateness(a) > lateness(b) end)
out.lateStarts = {unpack(lateStarts, 1, math.min(#lateStarts, 20))}

for _, start in ipairs(starts) do start.job = readJob(start.job) end
out.events, out.starts, out.history = events, starts, table.concat(history)
if dropped then
  dropped.job, dropped.addedAt = readJob(dropped.job, read("ZSCORE", "delayed", dropped.job)), addedAt
  out.deduplicated = dropped
end

-- The size of each key, its first jobs, and the last ones where that matters
local function readList(key, from, to)
  local jobs, markers = {}, 0
  for _, id in ipairs(read("LRANGE", key, from, to) or {}) do
    if id:find("^0:") then markers = markers + 1 else table.insert(jobs, 1, readJob(id)) end
  end
  return jobs, markers
end

local function readSet(command, key, from, to)
  local jobs, rows = {}, read(command, key, from, to, "WITHSCORES") or {}
  for i = 1, #rows, 2 do table.insert(jobs, readJob(rows[i], rows[i + 1])) end
  return jobs
end

out.keys = {}
for key, limit in pairs({wait = 5, paused = 5, active = 20}) do
  local jobs, markers = readList(key, -limit, -1)
  local count = (read("LLEN", key) or 0) - markers
  out.keys[key] = {count = count, jobs = jobs, truncated = count > #jobs}
end
out.keys.wait.last = out.keys.wait.truncated and readList("wait", 0, 2) or nil
for _, job in ipairs(out.keys.active.jobs) do
  job.lockTtl, job.progressAt = read("PTTL", job.id .. ":lock"), progressAt[job.id]
  job.hasProgress = read("HEXISTS", job.id, "progress") == 1
end

for _, key in ipairs({"prioritized", "delayed", "waiting-children", "completed", "failed"}) do
  local count = read("ZCARD", key) or 0
  local isFinished = key == "completed" or key == "failed"
  local jobs = readSet(isFinished and "ZREVRANGE" or "ZRANGE", key, 0, 4)
  local last = count > 5 and not isFinished and readSet("ZRANGE", key, -3, -1)
  out.keys[key] = {count = count, jobs = jobs, truncated = count > #jobs, last = last or nil}
end

-- On a busy queue the events cover only seconds, so count five minutes of stored outcomes too
local since = out.now and ("%.0f"):format(out.now - 300000)
local first = since and (read("ZRANGEBYSCORE", "failed", since, "+inf", "WITHSCORES", "LIMIT", 0, 1) or {})[2]
out.recent = since and {
  firstFailure = tonumber(first or ""),
  failed = read("ZCOUNT", "failed", since, "+inf") or 0,
  completed = read("ZCOUNT", "completed", first or since, "+inf") or 0,
}

-- A child that has finished but is still a dependency has failed. Its queue may not be readable.
local function countFailedChildren(id)
  local count = 0
  for _, child in ipairs(read("SRANDMEMBER", id .. ":dependencies", 10) or {}) do
    if redis.pcall("HEXISTS", child, "finishedOn") == 1 then count = count + 1 end
  end
  return count
end
for _, parents in ipairs({out.keys["waiting-children"].jobs, out.keys["waiting-children"].last}) do
  for _, parent in ipairs(parents) do parent.failedChildren = countFailedChildren(parent.id) end
end

-- The oldest job of each priority, least urgent first
out.priorities = {}
local left = out.keys.prioritized.count
while left > 0 and #out.priorities < 10 do
  local score = range("prioritized", left - 1, left - 1)[2]
  local ahead = score and countBelow("prioritized", math.floor(score / 2^32) * 2^32)
  if not ahead then break end
  local job = readJob(unpack(range("prioritized", ahead, ahead)))
  table.insert(out.priorities, {count = left - ahead, ahead = ahead, job = job})
  left = ahead
end
out.prioritiesTruncated = left > 0

-- The earliest schedulers and their pending jobs
out.schedulers = {}
local rows = range("repeat", 0, 19)
for i = 1, #rows, 2 do
  local key = "repeat:" .. rows[i]
  local scheduler = readNumbers(key, "every", "limit", "ic", "endDate")
  scheduler.id, scheduler.score = rows[i], asText(rows[i + 1])
  local jobId = key .. ":" .. scheduler.score
  scheduler.job = readJob(jobId, read("ZSCORE", "delayed", jobId))
  table.insert(out.schedulers, scheduler)
end
out.schedulersTruncated = (read("ZCARD", "repeat") or 0) > 20

-- With no producer or no worker, look for other queues among about 1,000 keys
local function isQueue(name, suffix)
  local found = redis.pcall("EXISTS", name .. ":meta", name .. ":id", name .. ":wait",
    name .. ":delayed", name .. ":stalled-check")
  if type(found) == "number" then return found > 1 end
  return suffix == "meta" -- A cluster refuses keys in other slots.
end

local hasWorker = out.stalledCheckTtl ~= -2 or #starts > 0
local canScan = not (info or ""):find("dragonfly") -- Older versions can deadlock.
local scan = canScan and not (out.hasIdCounter and hasWorker) and call("SCAN", 0, "COUNT", 1000)
if scan then
  local queues, seen = {}, {[queue] = true}
  for i, key in ipairs(scan[2]) do
    local isCandidate = i <= 100 or key:find(":meta", -5, true) or key:find(":id", -3, true)
    local name = isCandidate and key:match("^(.+):")
    if name and #queues < 20 and not seen[name] and isQueue(name, key:sub(#name + 2)) then
      seen[name] = true
      table.insert(queues, name)
    end
  end
  out.scan = {queues = queues, truncated = scan[1] ~= "0" or #queues == 20}
end

-- Escaped spaces survive line wrapping in a terminal.
return (cjson.encode({queueSnapshot = out}):gsub(" ", string.char(92) .. "u0020"))
