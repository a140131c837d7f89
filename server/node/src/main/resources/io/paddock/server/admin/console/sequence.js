/**
 * Advances the sequence counters of imported parents past the numbers of their children. Otherwise a sequential create would repeat an imported
 * name and fail. The shell's `SequenceCounters` has the same rules.
 */
import { ask } from './server.js';

/** The budget of a whole import. Each step is two writes. */
const STEPS_MAX = 1_000_000;
/** Names count as sequential only until the gaps between their numbers add up to more. */
const GAP_MAX = 1_000_000;
/** Numbers from here on are usually Unix times, and get no warning. */
const TIMES_MIN = 1_000_000_000;

/** Returns the sequence numbers at the ends of these paths, by parent. */
export function numbersByParent(paths) {
  const parents = new Map();
  for (const path of paths) {
    const digits = path.slice(-10);
    if (/^\d{10}$/.test(digits) && Number(digits) < 2 ** 31 - 1) {
      const parent = path.slice(0, path.lastIndexOf('/')) || '/';
      (parents.get(parent) ?? parents.set(parent, []).get(parent)).push(Number(digits));
    }
  }
  return parents;
}

/** Returns the counter after some of the steps. With 0 steps, it only reads the counter. */
const step = async (path, steps) => (await ask('sequence', { path, steps }, '')).counter;

/** Returns the counter that is past the numbers, and a warning if some are too far away. */
function targetOf(counter, numbers) {
  let target = counter;
  for (const [names, number] of numbers.sort((a, b) => a - b).entries()) {
    if (number - counter - names > GAP_MAX) {
      const far = number < TIMES_MIN && `The sequence counter is ${target}, too far below the imported number ${String(number).padStart(10, '0')}`
        + ' to advance it. New sequential names sort before that znode, and a sequential create fails if it reaches its name.';
      return { target, far };
    }
    target = Math.max(target, number + 1);
  }
  return { target };
}

/**
 * Returns a function for one import, whose calls share one budget. It takes pairs of a path and numbers, and advances each counter past its numbers,
 * the smallest gap first. For each pair, it returns the `path`, the final `counter`, and possibly a warning `far` and a `failure`.
 */
export function counterAdvancer(progress, signal) {
  let stepsLeft = STEPS_MAX;
  const attempt = (job, work) => work().catch(refusal => {
    job.failure = refusal.message;
  }).then(() => signal.throwIfAborted());
  const advance = async job => {
    if (job.target - job.counter > stepsLeft) {
      throw new Error('The import has too few steps left. Use import --counter-steps in zkCli.sh.');
    }
    progress(`Advancing the sequence counter of ${job.path}`);
    while (job.counter < job.target) {
      signal.throwIfAborted();
      const before = job.counter;
      job.counter = await step(job.path, job.target - before);
      stepsLeft -= job.counter - before;
    }
  };
  return async pairs => {
    const jobs = [...pairs].map(([path, numbers]) => ({ path, numbers }));
    for (const job of jobs) {
      await attempt(job, async () => {
        job.counter = await step(job.path, 0);
        Object.assign(job, targetOf(job.counter, job.numbers));
      });
    }
    const gap = job => job.target - job.counter;
    for (const job of jobs.filter(one => gap(one) > 0).sort((a, b) => gap(a) - gap(b))) {
      await attempt(job, () => advance(job));
    }
    return jobs;
  };
}
