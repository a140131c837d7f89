/** This server's use of tree, heap and disk space, and on request the largest subtrees. */
import { el, bytes, counted, visiblePath } from './dom.js';
import { ask } from './server.js';

function row(share, low, name, figures) {
  const bar = el('span', { className: low ? 'bar low' : 'bar' });
  bar.style.width = `${100 * Math.min(1, share)}%`;
  return el('li', {}, bar, el('span', { className: 'name' }, name), el('span', { className: 'much' }, figures));
}

export class Space {
  #usage = el('ol', { className: 'bars' });
  #subtrees = el('div', { 'aria-live': 'polite' }, el('p', { className: 'empty' }, 'Scans the tree for the subtrees that take the most heap.'));

  element = el('div', { className: 'cards space' },
    el('section', { className: 'card' }, el('h2', {}, 'Space'), this.#usage),
    el('section', { className: 'card' },
      el('h2', {}, 'Largest subtrees', el('button', { type: 'button', onclick: () => this.#scan() }, 'Scan')), this.#subtrees));

  /** `rows` is undefined while the server is not serving. */
  update(rows) {
    this.element.hidden = rows === undefined;
    this.#usage.replaceChildren(...(rows ?? []).map(({ share, low, name, figures }) => row(share, low, name, figures)));
  }

  async #scan() {
    const say = text => el('p', { className: 'empty' }, text);
    this.#subtrees.replaceChildren(say('Scanning…'));
    try {
      const { subtrees, hidden } = await ask('subtrees');
      const list = el('ol', { className: 'bars' }, subtrees.map(one => row(one.bytes / subtrees[0].bytes, false,
        [one.remainder && el('small', {}, 'the rest of '), el('a', { href: `#tree:${encodeURI(one.path)}` }, visiblePath(one.path))],
        `${bytes(one.bytes)} in ${counted(one.znodes, 'znode', 'znodes')}`)));
      this.#subtrees.replaceChildren(list);
      if (hidden > 0) {
        this.#subtrees.append(say(`Not shown: ${counted(hidden, 'subtree', 'subtrees')} that you may not read or that a client has just deleted.`));
      } else if (subtrees.length === 0) {
        this.#subtrees.append(say('The scan did not finish. Try again in a minute.'));
      }
    } catch (refusal) {
      this.#subtrees.replaceChildren(say(refusal.message));
    }
  }
}
