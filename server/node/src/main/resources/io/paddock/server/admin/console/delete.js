/** Deletes a subtree. A large subtree needs several transactions, so everything that can be checked is checked before the first. */
import { el, count, counted, visible, visiblePath } from './dom.js';
import { question } from './dialogs.js';
import { ask, stream } from './server.js';

const BATCH_ZNODES = 500;

const znodes = number => counted(number, 'znode', 'znodes');

/** Asks before it deletes, and says how many znodes that concerns. `czxid` identifies the znode that the user sees. */
export async function askDelete(path, czxid) {
  let below = (await ask('descendants', { path })).count;
  let deleted = 0;
  const warning = () => `${below === 0 ? 'It has no children.' : `${znodes(below)} below it will be deleted, too.`} This cannot be undone.`;
  const order = () => (below === 0 ? 'Delete' : `Delete ${znodes(below + 1)}`);
  const extent = el('p', {}, warning());
  return question({
    title: 'Delete this znode?',
    danger: true,
    body: [el('p', { className: 'path' }, visiblePath(path)), extent],
    doIt: order(),
    act: async (form, progress, signal) => {
      let total = deleted + below + 1;
      let isWriting = false;
      try {
        const all = await childrenFirst(path, progress, signal);
        total = deleted + all.length;
        if (all.length > below + 1) {
          below = all.length - 1;
          throw new Error('More znodes were created after this dialog opened.');
        }
        below = all.length - 1;
        const batches = batchesOf(all, (await ask('limits')).bodyBytesMax / 2);
        progress('Checking the permissions');
        await check(path, all.length, batches, signal);
        for (const batch of batches) {
          signal.throwIfAborted();
          isWriting = true;
          await ask('delete', { path, czxid }, batch.join('\n'));
          deleted += batch.length;
          below -= batch.length;
          progress(`${count(deleted)} of ${znodes(total)} deleted. Cancel does not bring them back.`);
        }
      } catch (refusal) {
        extent.textContent = warning();
        form.querySelector('[type=submit]').textContent = order();
        const isUnanswered = isWriting && (refusal.code === 'SILENT' || refusal.code === 'ENDED');
        throw new Error(`${visible(refusal.message).replace(/\.?$/, '.')} ${outcome(deleted, total, isUnanswered)}`);
      }
    },
  });
}

function outcome(deleted, total, isUnanswered) {
  if (deleted === 0 && !isUnanswered) {
    return 'Nothing was deleted.';
  }
  return `The delete is incomplete: ${count(deleted)} of ${znodes(total)} were deleted${isUnanswered ? `, and perhaps up to ${BATCH_ZNODES} more` : ''}.`
    + ' "Find a mass delete" in the History tab shows the command that restores them.';
}

async function childrenFirst(path, progress, signal) {
  const all = new Set();
  for await (const { paths } of stream('paths', { path }, signal)) {
    paths.forEach(one => all.add(one));
    progress(`${znodes(all.size)} listed`);
  }
  return [...all].reverse();
}

function batchesOf(paths, bytesMax) {
  const batches = [];
  let bytesLeft = 0;
  for (const path of paths) {
    // A character takes up to 3 bytes, and each delete has a header.
    const size = 3 * path.length + 20;
    if (size > bytesLeft || batches.at(-1).length === BATCH_ZNODES) {
      batches.push([]);
      bytesLeft = bytesMax;
    }
    batches.at(-1).push(path);
    bytesLeft -= size;
  }
  return batches;
}

/** Throws if the delete would stop halfway. */
async function check(path, listed, batches, signal) {
  for (const batch of batches) {
    await ask('deletable', { path }, batch.join('\n'), signal);
  }
  // The parent of an unlisted znode cannot be deleted.
  const unlisted = (await ask('descendants', { path })).count + 1 - listed;
  if (unlisted > 0) {
    throw new Error(`The console could not list ${znodes(unlisted)}. The access policy or an ACL denies reading, or another client is creating znodes here.`);
  }
}
