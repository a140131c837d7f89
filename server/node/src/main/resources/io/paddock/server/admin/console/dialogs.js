/** Questions in front of the page. Each answers a promise, which is false if the person went back. */
import { el, count, counted } from './dom.js';
import { ask, hasPassword, logIn, stream } from './server.js';

/**
 * Shows a dialog, and calls `act(form, progress, signal)` when the user confirms. Closing the dialog aborts the signal. If `act` fails, the dialog
 * stays and shows the error. If it returns a list of elements, the dialog shows them as the result.
 */
export function question({ title, body, doIt, danger = false, act }) {
  return new Promise(resolve => {
    let done = false;
    const closed = new AbortController();
    const status = el('p', { className: 'progress', role: 'status' });
    const problem = el('p', { className: 'problem', role: 'alert' });
    const go = el('button', { className: danger ? 'danger' : 'primary', type: 'submit' }, doIt);
    const back = el('button', { type: 'button', onclick: () => dialog.close() }, 'Cancel');
    const form = el('form', { method: 'dialog' }, el('h2', {}, title), body, status, problem, el('div', { className: 'buttons' }, back, go));
    const dialog = el('dialog', { 'aria-label': title }, form);
    form.addEventListener('submit', async event => {
      event.preventDefault();
      const focused = document.activeElement;
      back.focus(); // A disabled button loses the focus.
      go.disabled = true;
      problem.textContent = '';
      try {
        const result = await act(form, text => {
          status.textContent = text;
        }, closed.signal);
        done = true;
        if (Array.isArray(result)) {
          const report = el('div', { id: 'report' }, result);
          const close = el('button', { type: 'button', className: 'primary', 'aria-describedby': report.id, onclick: () => dialog.close() }, 'Close');
          form.replaceChildren(form.firstChild, report, el('div', { className: 'buttons' }, close));
          close.focus();
        } else {
          dialog.close();
        }
      } catch (refusal) {
        status.textContent = '';
        problem.textContent = refusal.message;
        go.disabled = false;
        focused.focus();
      }
    });
    dialog.addEventListener('close', () => {
      closed.abort();
      dialog.remove();
      resolve(done);
    });
    document.body.append(dialog);
    dialog.showModal();
    (form.querySelector('input, textarea') ?? back).focus();
  });
}

export function field(label, control, hint) {
  return el('label', {}, el('span', {}, label), control, hint && el('small', {}, hint));
}

export function askLogin() {
  const user = el('input', { name: 'user', autocomplete: 'username', required: true, spellcheck: false, autocapitalize: 'off' });
  const password = el('input', { name: 'password', type: 'password', autocomplete: 'current-password' });
  return question({
    title: 'Log in',
    body: [
      el('p', {}, 'Authenticate with the digest scheme. ACLs decide what this user can read and change.'),
      field('User', user),
      field('Password', password),
    ],
    doIt: 'Log in',
    act: () => logIn('digest', `${user.value}:${password.value}`),
  });
}

/** Shows a refusal, with a button if a login could help. */
export function loginHint({ code, message }) {
  const helps = (code === 'PRIVILEGED' || code === 'NO_AUTH') && !hasPassword();
  return el('p', { className: 'caveat' }, message, helps && [' ', el('button', { type: 'button', onclick: askLogin }, 'Log in')]);
}

/** Answers the path of the new znode, or false. */
export async function askCreate(parent) {
  let created = false;
  const name = el('input', { name: 'name', required: true, pattern: '[^\\/]+', spellcheck: false, autocapitalize: 'off' });
  const data = el('textarea', { name: 'data', rows: 5, spellcheck: false });
  const mode = el('select', { name: 'mode' },
    el('option', { value: 'persistent' }, 'persistent'),
    el('option', { value: 'persistent_sequential' }, 'persistent sequential'),
    el('option', { value: 'container' }, 'container (deleted after its last child)'));
  const acl = el('input', { name: 'acl', value: 'world:anyone:cdrwa', spellcheck: false });
  await question({
    title: `New znode in ${parent}`,
    body: [field('Name', name), field('Data', data), field('Mode', mode),
      field('ACL', acl, 'scheme:id:permissions; auth::cdrwa grants access only to your user')],
    doIt: 'Create',
    act: async () => {
      const path = `${parent === '/' ? '' : parent}/${name.value}`;
      created = (await ask('create', { path, mode: mode.value, acl: acl.value }, data.value)).path;
    },
  });
  return created;
}

export function askAcl(path, acl, version) {
  const text = acl.map(entry => `${entry.scheme}:${entry.id}:${entry.permissions}`).join('\n');
  const list = el('textarea', { rows: Math.max(3, acl.length + 1), value: text, spellcheck: false });
  return question({
    title: 'Edit ACL',
    body: [el('p', { className: 'path' }, path),
      field('ACL', list, 'One entry per line, as scheme:id:permissions. c create, d delete, r read, w write, a admin')],
    doIt: 'Save',
    act: () => ask('acl', { path, version }, list.value),
  });
}

const DELETE_BATCH = 500;

/** Deletes a znode with all below it, after a question that says how much that is. */
export async function askDelete(path) {
  let below = (await ask('descendants', { path })).count;
  const warning = () => `${below === 0 ? 'It has no children.' : `${counted(below, 'znode', 'znodes')} below it will be deleted, too.`} This cannot be undone.`;
  const order = () => (below === 0 ? 'Delete' : `Delete ${counted(below + 1, 'znode', 'znodes')}`);
  const extent = el('p', {}, warning());
  return question({
    title: 'Delete this znode?',
    danger: true,
    body: [el('p', { className: 'path' }, path), extent],
    doIt: order(),
    act: async (form, progress, signal) => {
      const all = await childrenFirst(path, progress, signal);
      if (all.length > below + 1) {
        below = all.length - 1;
        extent.textContent = warning();
        form.querySelector('[type=submit]').textContent = order();
        throw new Error('More znodes were created after this dialog opened. Nothing was deleted.');
      }
      // The parent of an unlisted znode cannot be deleted, so the deletion would stop halfway.
      const unlisted = (await ask('descendants', { path })).count + 1 - all.length;
      if (unlisted > 0) {
        throw new Error(`The console could not list ${counted(unlisted, 'znode', 'znodes')}. The access policy or an ACL denies reading, or another client is`
          + ' creating znodes here. Nothing was deleted.');
      }
      const bytesMax = (await ask('limits')).bodyBytesMax / 2;
      for (let from = 0; from < all.length && !signal.aborted;) {
        const batch = all.slice(from, from + DELETE_BATCH);
        let left = bytesMax;
        // A character takes up to 3 bytes, and each deletion has a header.
        const end = batch.findIndex(one => (left -= 3 * one.length + 20) < 0);
        from += (await ask('delete', {}, batch.slice(0, end < 0 ? Infinity : Math.max(1, end)).join('\n'))).deleted;
        progress(`${count(from)} of ${counted(all.length, 'znode', 'znodes')} deleted`);
      }
    },
  });
}

async function childrenFirst(path, progress, signal) {
  const all = new Set();
  for await (const { paths } of stream('paths', { path }, signal)) {
    paths.forEach(one => all.add(one));
    progress(`${counted(all.size, 'znode', 'znodes')} listed`);
  }
  return [...all].reverse();
}
