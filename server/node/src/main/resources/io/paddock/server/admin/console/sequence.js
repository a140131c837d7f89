/**
 * Advances the sequence counters of imported parents past the numbers of their children. Otherwise a sequential create would repeat an imported
 * name and fail. The shell's `SequenceCounters` has the same rules.
 */
import { ask } from './server.js';

/** A counter stops once the gaps between the imported numbers add up to more, because each step is two writes. */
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

/** Returns a warning if the counter stays below a number. */
export async function advanceCounter(path, numbers, signal) {
  const advance = async steps => (await ask('sequence', { path, steps }, '')).counter;
  let counter = await advance(0);
  let target = counter;
  let far;
  for (const [names, number] of numbers.sort((a, b) => a - b).entries()) {
    if (number - counter - names > GAP_MAX) {
      far = number;
      break;
    }
    target = Math.max(target, number + 1);
  }
  while (counter < target) {
    signal.throwIfAborted();
    counter = await advance(target - counter);
  }
  return far < TIMES_MIN && `The sequence counter is ${counter}, too far below the imported number ${String(far).padStart(10, '0')} to advance it.`
    + ' New sequential names sort before that znode, and a sequential create fails if it reaches its name.';
}

/** Advances a counter step by step, and returns whether it has reached the target. */
export async function reachCounter(path, target, signal) {
  try {
    await advanceCounter(path, [target - 1], signal);
    return (await ask('sequence', { path, steps: 0 }, '')).counter >= target;
  } catch {
    signal.throwIfAborted();
    return false;
  }
}
