/** Sessions whose clients are connected to this server, with what they hold. */
import { el, ago, count, counted, milliseconds, wholeMilliseconds, redraw } from './dom.js';
import { ask, every } from './server.js';

export class Sessions {
  #open = null;
  #table = el('tbody');
  #sum = el('p', { className: 'quiet' });
  #search = el('input', { type: 'search', placeholder: 'Address or session', 'aria-label': 'Search sessions', spellcheck: false, oninput: () => this.#load() });
  #stop;

  element = el('div', { className: 'page' },
    el('h1', {}, 'Sessions', this.#search),
    this.#sum,
    el('section', { className: 'card wide' }, el('table', { className: 'sessions' },
      el('thead', {}, el('tr', {}, ['Client', 'Session', 'Connected for', 'Requests', 'Latency', 'Ephemerals', 'Watches'].map(name => el('th', {}, name)))),
      this.#table)));

  /** `id` is a session that is to be shown with all it holds. */
  enter(id) {
    if (id) {
      this.#open = id;
      this.#search.value = id;
    }
    this.#stop = every(3000, () => this.#load());
  }

  leave() {
    this.#stop?.();
  }

  async #load() {
    const filter = this.#search.value.trim();
    const answer = await ask('sessions', { filter }).catch(() => null);
    const held = answer === null || this.#open === null ? null : await ask('session', { id: this.#open }).catch(refusal => ({ refusal }));
    if (answer === null || filter !== this.#search.value.trim()) {
      return;
    }
    const { all, matching, rows } = answer;
    this.#sum.textContent = `${counted(all, 'session is', 'sessions are')} connected to this server`
      + (rows.length < matching ? `, the newest ${rows.length} are shown.` : matching < all ? `, ${count(matching)} of them match.` : '.');
    const lines = rows.flatMap(row => (row.id === this.#open ? [this.#row(row), this.#details(held)] : [this.#row(row)]));
    if (held !== null && rows.every(row => row.id !== this.#open) && held.ephemeralCount > 0) {
      lines.push(el('tr', {}, el('th', { colSpan: 7 }, `${held.id} is connected to another server, or is reconnecting.`)), this.#details(held));
    }
    redraw(this.#table, ...lines);
  }

  #row(row) {
    const toggle = () => {
      this.#open = this.#open === row.id ? null : row.id;
      this.#load();
    };
    return el('tr', {},
      el('th', {}, row.address),
      el('td', {}, el('button', { type: 'button', className: 'link', 'aria-expanded': row.id === this.#open, onclick: toggle }, row.id)),
      el('td', {}, ago(row.since)), el('td', {}, count(row.requests)),
      el('td', {}, `${wholeMilliseconds(row.latency)}${row.latencyMax === 0 ? '' : `, max ${milliseconds(row.latencyMax)}`}`),
      el('td', {}, count(row.ephemerals)), el('td', {}, count(row.watches)));
  }

  #details(held) {
    if (held?.refusal) {
      return el('tr', { className: 'details' }, el('td', { colSpan: 7 }, el('p', { className: 'empty' }, held.refusal.message)));
    }
    const list = (title, paths, all) => el('div', {}, el('h3', {}, title),
      all === 0 ? el('p', { className: 'empty' }, 'none') : el('ul', {}, paths.map(path => el('li', {}, el('a', { href: `#tree:${encodeURI(path)}` }, path)))),
      paths.length < all && el('small', {}, `and ${count(all - paths.length)} more`));
    return el('tr', { className: 'details' }, el('td', { colSpan: 7 }, held !== null && el('div', { className: 'held' },
      list('Ephemerals', held.ephemerals, held.ephemeralCount), list('Watches', held.watches, held.watchCount))));
  }
}
