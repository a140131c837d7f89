/** Questions in front of the page. Each answers a promise, which is false if the person went back. */
import { el, counted } from './dom.js';
import { ask, logIn } from './server.js';

/**
 * Asks, and does what was asked for. `act` gets the form and may fail: then its reason is shown, and the question stays.
 */
function question({ title, body, doIt, danger = false, act }) {
  return new Promise(resolve => {
    let done = false;
    const problem = el('p', { className: 'problem', role: 'alert' });
    const go = el('button', { className: danger ? 'danger' : 'primary', type: 'submit' }, doIt);
    const back = el('button', { type: 'button', onclick: () => dialog.close() }, 'Cancel');
    const form = el('form', { method: 'dialog' }, el('h2', {}, title), body, problem, el('div', { className: 'buttons' }, back, go));
    const dialog = el('dialog', {}, form);
    form.addEventListener('submit', async event => {
      event.preventDefault();
      go.disabled = true;
      problem.textContent = '';
      try {
        await act(form, text => {
          problem.textContent = text;
        }, () => !dialog.open);
        done = true;
        dialog.close();
      } catch (refusal) {
        problem.textContent = refusal.message;
        go.disabled = false;
      }
    });
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(done);
    });
    document.body.append(dialog);
    dialog.showModal();
    (form.querySelector('input, textarea') ?? back).focus();
  });
}

function field(label, control, hint) {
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

const BATCH = 200;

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
    act: async (form, tell, left) => {
      const all = await deepestFirst(path, left);
      if (all.length > below + 1) {
        below = all.length - 1;
        extent.textContent = warning();
        form.querySelector('[type=submit]').textContent = order();
        throw new Error('More znodes were created after this dialog opened. Nothing was deleted.');
      }
      for (let from = 0; from < all.length && !left(); from += BATCH) {
        await ask('delete', {}, all.slice(from, from + BATCH).join('\n'));
        tell(`${from} of ${counted(all.length, 'znode', 'znodes')} deleted`);
      }
    },
  });
}

async function deepestFirst(path, left, paths = []) {
  for (let from = 0, all = 1; from < all && !left();) {
    const answer = await ask('children', { path, from, count: 500 });
    for (const { name, children } of answer.rows) {
      const child = `${path === '/' ? '' : path}/${name}`;
      if (children > 0) {
        await deepestFirst(child, left, paths);
      } else {
        paths.push(child);
      }
    }
    from += 500;
    all = answer.all;
  }
  paths.push(path);
  return paths;
}
