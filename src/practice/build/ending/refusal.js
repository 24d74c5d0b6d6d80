// This check stops the demo. Delete it once your queue only uses its `redis` argument, or `redis.duplicate()`.
if (process.argv[1]?.endsWith(decodeURIComponent(import.meta.url.split('/').pop()))) {
  console.error(`The demo did not run, because your file creates its own Redis client, which could change or delete data
outside the demo's database. Use each function's redis argument, or redis.duplicate(), instead.
Then delete the check at the top of the file.`);
  process.exit(1);
}
