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

-- The latest 1,000 events or about 250 kB, newest first. The sample is those of 100 finished jobs.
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
  elseif name == "stalled" then
    events.stalled = events.stalled or at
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

local cursor, pageSize, total, bytes, log, sampled, isFull = "+", 5, 0, 0, {}, 0, false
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
    total = total + 1
    log[total] = {name, id, at, dueAt, prev}
    isFull = total % 5 == 0 and (total == 1000 or bytes > 250000)
    if not events.truncated then
      noteEvent(name, id, at, dueAt)
      if not addedAt then noteDrop(name, id, at, deduplicationId) end
      sampled, events.truncated = total, isFull or total % 5 == 0 and finished >= 100
    end
    if isFull then break end
  end
  if isFull or #page < pageSize then break end
  local ms, sequence = page[#page][1]:match("(%d+)%-(%d+)") -- Redis 6.0 has no exclusive ranges.
  cursor = sequence == "0" and ("%.0f"):format(ms - 1) or ("%s-%.0f"):format(ms, sequence - 1)
  -- Larger pages are faster, but an event can hold a return value of any size.
  pageSize = bytes / total < 250 and math.min(total, 40) or 5
end

-- A job became ready between the times first and last. Its hash says what the events do not.
local function readyFromHash(id, at, ready)
  local job, oldest = readJob(id), log[total][3]
  local added = job.timestamp and job.timestamp <= at and job.timestamp
  local due = added and added + (job.delay or 0)
  if not ready then
    local isFirstRun = (decimal(read("HGET", id, "ats")) or job.atm or 0) <= 1
    local isExact = due and isFirstRun and not (job.delay or job.isParent)
    ready = {last = isExact and math.min(due, oldest) or oldest, promotion = job.delay and {at = oldest}}
  end
  if due and due > ready.last + 5000 then due = added end -- It was moved or promoted by hand.
  if due then ready.first = math.min(ready.last, math.max(ready.first or due, due)) end
  return ready
end

-- The longest waits among the sampled starts. Those of under a second are not worth listing.
local waits, delayedStarts, counted, plainReady = {count = 0}, {}, {}, nil
local function noteStart(id, at, ready)
  if not ready or ready.needsHash then ready = readyFromHash(id, at, ready) end
  local first, last, plain, other = ready.first, ready.last, waits.plain, waits.other
  waits.from, waits.count, counted[id] = waits.from or at, waits.count + (counted[id] or 1), 0
  if ready.promotion and at - last >= 1000 then
    table.insert(delayedStarts, {start = {id = id, at = at, promotion = ready.promotion}, ready = ready})
  elseif not ready.promotion and (not plain or at - last > plain.at - plain.readyAt) then
    waits.plain = {id = id, at = at, readyAt = last, isExact = first == last}
    plainReady = ready
  end
  if not first then
    waits.hasUnknown = true
  elseif (ready.promotion or first < last) and (not other or at - first > other.at - other.readyFrom) then
    waits.other = {job = id, at = at, readyFrom = first}
  end
end

-- If the global rate limit held up a start, this is when the full window before it began.
local function findLimit(allStarts, at)
  local max, duration = out.meta.max, out.meta.duration
  local first = max and duration and allStarts[#allStarts - max + 1]
  if not first or allStarts[#allStarts].at - first.at > duration then return nil end
  local sinceEnd = at - first.at - duration
  return sinceEnd >= -20 and sinceEnd <= math.min(50 + duration / 10, 10000) and first.at or nil
end

-- All the events, oldest first. Only a worker promotes a job, so the wait begins at its due time.
local dueTimes, readiness, startedAt, allStarts, lastRun = {}, {}, {}, {}, nil
local running, isPaused = 0, nil
local ENDS_RUN = {completed = 1, failed = 1, delayed = 1, waiting = 1, ["waiting-children"] = 1}
for i = total, 1, -1 do
  local name, id, at, dueAt, prev = unpack(log[i], 1, 5)
  if startedAt[id] and ENDS_RUN[name] then
    if running == out.meta.concurrency then allStarts[#allStarts].fullUntil = at end
    lastRun, startedAt[id], running = {id = id, from = startedAt[id], to = at}, false, running - 1
  end
  if name == "delayed" then
    dueTimes[id], promotions[id] = dueAt and math.max(dueAt, at), nil
  elseif name == "waiting" then
    local ready, sweptAt = {first = at, last = at, order = total - i + 1}, (allStarts[#allStarts] or {}).at
    -- A scheduled run that is due skips the delayed set. An upsert adds an overdue one again.
    local slot = not prev and startedAt[id] == nil and number(id, "^repeat:.*:(%d+)$")
    if slot then dueTimes[id] = dueTimes[id] or at end
    if slot or prev == "delayed" then
      ready.promotion = {at = at, dueAt = dueTimes[id], sweptAt = sweptAt}
      ready.last, ready.needsHash = math.min(at, dueTimes[id] or at), not dueTimes[id]
      if ready.needsHash then ready.first = sweptAt else ready.first = math.min(ready.last, slot or at) end
    end
    readiness[id], promotions[id] = ready, ready.promotion
  elseif name == "active" then
    -- A start stops counting once another is 15 minutes newer.
    if i <= sampled and at >= starts[1].at - 900000 then noteStart(id, at, readiness[id]) end
    allStarts[#allStarts + 1] = {
      id = id, at = at, runBefore = lastRun, ready = readiness[id], limitedSince = findLimit(allStarts, at),
    }
    startedAt[id], running, isPaused = at, running + (startedAt[id] and 0 or 1), false
  elseif name == "paused" and not isPaused then
    events.paused, isPaused = at, true
  elseif name == "resumed" and isPaused ~= false then -- Some applications call resume() whenever they start.
    events.resumed, isPaused = at, false
  end
end

-- What the workers did while a job waited
local function explainWait(start, ready)
  local from, own = math.max(ready.last, log[total][3]), ready.order or 0
  local gap, others, overtakers = -1, 0, 0
  local began, limitedUntil, limitedFor, fullFor = from, from, 0, 0
  for _, other in ipairs(allStarts) do
    local at, run = other.at, other.runBefore
    local isOwn = at == start.at and other.id == start.id
    local fullUntil = not isOwn and other.fullUntil
    if fullUntil then fullFor = fullFor + math.max(0, fullUntil - math.max(at, began)) end
    if at >= from then
      if other.limitedSince then
        limitedFor, limitedUntil = limitedFor + at - math.max(other.limitedSince, limitedUntil), at
      elseif at - from > gap then
        gap, start.runBefore = at - from, run and at - run.to <= 1000 and run or nil
      end
      if isOwn then break end
      from, others = at, others + 1
      if other.ready and other.ready.order > own then overtakers = overtakers + 1 end
    end
  end
  start.longestGap, start.otherStarts, start.overtakers = math.max(gap, 0), others, overtakers
  start.seenFor, start.limitedFor, start.fullFor = start.at - began, limitedFor, fullFor
  start.priority = decimal(read("HGET", start.id, "priority"))
  return start
end

table.sort(delayedStarts, function(a, b) return a.start.at - a.ready.last > b.start.at - b.ready.last end)
out.waits, out.lateStarts = waits, {}
for i = 1, math.min(#delayedStarts, 20) do
  out.lateStarts[i] = explainWait(delayedStarts[i].start, delayedStarts[i].ready)
end
if waits.plain then explainWait(waits.plain, plainReady) end
if waits.other then waits.other.job = readJob(waits.other.job) end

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
