/** Edits the data of a znode as text. Saving changes only the bytes that the user has edited. */
import { el } from './dom.js';
import { ask } from './server.js';

const RETURN_SYMBOL = 0x240d;

/**
 * A text area turns every line ending into a line feed. Returns the text to edit as `shown`, and `stored(edited)`, which reverses the conversion.
 * If the endings are mixed, a `symbol` that the text does not contain stands for each carriage return.
 */
function editable(text) {
  const [ending = '\n', other] = new Set(text.match(/\r\n?|\n/g));
  if (other === undefined) {
    return { shown: text.replaceAll(ending, '\n'), stored: edited => edited.replaceAll('\n', ending) };
  }
  const used = new Set(text);
  let code = RETURN_SYMBOL;
  while (used.has(String.fromCodePoint(code))) {
    code++;
  }
  const symbol = String.fromCodePoint(code);
  return { shown: text.replaceAll('\r', symbol), stored: edited => edited.replaceAll(symbol, '\r'), symbol };
}

export class Editor {
  #path;
  #stat;
  #text;
  #onEnd;
  #area;
  #problem = el('p', { className: 'problem', role: 'alert' });

  /** Replaces the content of the `card`. Calls `onEnd` after Save or Cancel. */
  constructor(card, path, stat, text, onEnd) {
    this.#path = path;
    this.#stat = stat;
    this.#text = editable(text);
    this.#onEnd = onEnd;
    this.#area = el('textarea', { value: this.#text.shown, spellcheck: false, 'aria-label': 'Data', onkeydown: event => this.#onKey(event) });
    card.replaceChildren(el('h2', {}, 'Data'), this.#area,
      this.#text.symbol === undefined ? '' : el('p', { className: 'quiet' }, `The data has mixed line endings. ${this.#text.symbol} stands for a carriage return.`),
      this.#problem,
      el('div', { className: 'buttons' },
        el('button', { type: 'button', onclick: onEnd }, 'Cancel'),
        el('button', { type: 'button', className: 'primary', onclick: () => this.#save() }, 'Save')));
    this.#area.focus();
  }

  /** Warns if the znode with this stat is no longer the one that the user is editing. */
  compare({ czxid, version }) {
    if (czxid !== this.#stat.czxid) {
      this.warn('Another client deleted this znode and created it again. Saving will fail.');
    } else if (version !== this.#stat.version) {
      this.warn('Another client changed the data. Saving will fail with a version conflict.');
    }
  }

  warn(message) {
    this.#problem.textContent = message;
  }

  #onKey(event) {
    if (event.key === 'Escape') {
      this.#onEnd();
    } else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      this.#save();
    }
  }

  /** Unchanged text is not written: a write would turn null into empty data, raise the version and fire watches. */
  async #save() {
    const { czxid, version } = this.#stat;
    try {
      if (this.#area.value !== this.#text.shown) {
        await ask('data', { path: this.#path, czxid, version }, this.#text.stored(this.#area.value));
      }
      this.#onEnd();
    } catch (refusal) {
      this.warn(refusal.message);
    }
  }
}
