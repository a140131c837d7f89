/** The Search view: finds znodes by a text in their path or data. */
import { el, count, counted, typedPath, visiblePath } from './dom.js';
import { field } from './dialogs.js';
import { session, stream } from './server.js';

const LIMITS = {
  matches: ' More znodes match. Use a longer text, or search below a deeper path.',
  time: ' The search reached its time limit. Search below a deeper path.',
};

export class Search {
  #text = el('input', { name: 'text', type: 'search', required: true, maxLength: 200, spellcheck: false, autocapitalize: 'off' });
  #root = el('input', { name: 'path', value: '/', required: true, spellcheck: false, autocapitalize: 'off' });
  #scope = el('select', { name: 'in' },
    el('option', { value: 'both' }, 'paths and data'), el('option', { value: 'path' }, 'paths'), el('option', { value: 'data' }, 'data'));
  #start = el('button', { type: 'submit', className: 'primary' }, 'Search');
  #stop = el('button', { type: 'button', disabled: true, onclick: () => this.#running?.abort() }, 'Stop');
  #status = el('p', { className: 'empty', role: 'status' }, 'Finds a text, ignoring case, in the znodes that you can read.');
  #matches = el('ul', { className: 'matches' });
  #running = null;

  element = el('div', { className: 'page', onkeydown: event => this.#onKey(event) },
    el('h1', {}, 'Search'),
    el('form', {
      className: 'card query', role: 'search',
      onsubmit: event => {
        event.preventDefault();
        this.#run();
      },
    }, field('Text', this.#text), field('Below', this.#root), field('In', this.#scope), el('div', { className: 'buttons' }, this.#start, this.#stop)),
    el('section', { className: 'card' }, this.#status, this.#matches));

  /** Only fills in the path. A link from another site must not start a search. */
  enter(path) {
    if (path !== '') {
      this.#root.value = path;
    }
    this.#text.focus();
  }

  leave() {}

  #onKey(event) {
    if (event.key === 'Escape' && this.#running !== null) {
      event.preventDefault();
      this.#running.abort();
    }
  }

  async #run() {
    this.#running?.abort();
    const running = new AbortController();
    this.#running = running;
    this.#stop.disabled = false;
    this.#matches.replaceChildren();
    this.#status.className = 'empty';
    this.#status.textContent = 'Searching…';
    const text = this.#text.value;
    const path = typedPath(this.#root.value);
    const found = new Set();
    let progress = { searched: 0, unreadable: 0, limit: '' };
    const summary = () => `${counted(found.size, 'match', 'matches')} in ${counted(progress.searched, 'znode', 'znodes')}.${
      progress.unreadable > 0 ? ` You cannot read ${count(progress.unreadable)} of them, so their data and descendants were skipped.` : ''}`;
    let result;
    try {
      for await (const line of stream('search', { path, text, in: this.#scope.value }, running.signal)) {
        if (line.path === undefined) {
          progress = line;
          this.#status.textContent = `Searching… ${summary()}`;
        } else if (!found.has(line.path)) {
          found.add(line.path);
          this.#matches.append(row(line, text.length));
        }
      }
      result = summary() + (LIMITS[progress.limit] ?? '');
    } catch (refusal) {
      result = running.signal.aborted ? `Stopped. ${summary()}` : session.restricted ?? refusal.message;
      if (!running.signal.aborted) {
        this.#status.className = 'problem';
      }
    }
    if (this.#running === running) {
      this.#running = null;
      this.#status.textContent = result;
      if (document.activeElement === this.#stop) {
        this.#start.focus();
      }
      this.#stop.disabled = true;
    }
  }
}

function row({ path, at, excerpt }, length) {
  const marked = ([before, match, after]) => [before, el('mark', {}, match), after];
  return el('li', {},
    el('a', { className: 'path', href: `#tree:${encodeURI(path)}` },
      at < 0 ? visiblePath(path) : marked([visiblePath(path, 0, at), visiblePath(path, at, at + length), visiblePath(path, at + length)])),
    excerpt !== null && el('p', { className: 'excerpt' }, marked(excerpt)));
}
