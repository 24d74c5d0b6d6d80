export async function add(redis, id, { delay = 0 } = {}) {
  // Store the job, so that it can be taken `delay` ms from now.
}

export async function take(redis) {
  // Return the id of the earliest job that is due, or null.
  return null;
}
