/** Edits the data of a znode as text. Saving changes only the bytes that the user has edited. */
import { el } from './dom.js';
import { ESCAPE_REFUSED, askLogin } from './dialogs.js';
import { Draft, PRIVATE_TEXT } from './drafts.js';
import { write } from './server.js';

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
  #end;
  #area;
  #refusal = null;
  #conflict = el('p', { className: 'problem', role: 'alert' });
  #problem = el('p', { className: 'problem', role: 'alert' });

  element;

  /** Calls `onEnd` when the text was saved or discarded. */
  constructor(path, stat, text, onEnd) {
    this.#path = path;
    this.#stat = stat;
    this.#text = editable(text);
    this.#area = el('textarea', { value: this.#text.shown, ...PRIVATE_TEXT, 'aria-label': 'Data', onkeydown: event => this.#onKey(event) });
    const content = el('div', {}, this.#area,
      this.#text.symbol !== undefined && el('p', { className: 'quiet' }, `The data has mixed line endings. ${this.#text.symbol} stands for a carriage return.`),
      this.#conflict,
      this.#problem,
      el('div', { className: 'buttons' },
        el('button', { type: 'button', onclick: () => this.close() }, 'Cancel'),
        el('button', { type: 'button', className: 'primary', onclick: () => this.#save() }, 'Save')));
    this.element = el('section', { className: 'card data' }, el('h2', {}, 'Data'), content);
    const draft = new Draft(content, { isChanged: () => this.isChanged, discard: () => this.close(), logIn: askLogin });
    this.#end = () => {
      this.#end = () => {}; // The user may cancel while a save is in flight.
      draft.end();
      onEnd();
    };
  }

  get isChanged() {
    return this.#area.value !== this.#text.shown;
  }

  focus() {
    this.#area.focus();
  }

  close() {
    this.#end();
  }

  /** Warns if the znode with this stat is no longer the one that the user is editing. */
  compare({ czxid, version }) {
    this.warn(czxid !== this.#stat.czxid ? 'Another client deleted this znode and created it again. Saving will fail.'
      : version !== this.#stat.version ? 'Another client changed the data. Saving will fail with a version conflict.' : '');
  }

  /** Also removes the error of an earlier Save that found no session. */
  warn(message) {
    this.#conflict.textContent = message;
    if (['ENDED', 'SILENT'].includes(this.#refusal?.code)) {
      this.#report(null);
    }
  }

  #report(refusal) {
    this.#refusal = refusal;
    this.#problem.textContent = refusal?.message ?? '';
  }

  #onKey(event) {
    if (event.key === 'Escape' && this.isChanged) {
      this.#report(new Error(ESCAPE_REFUSED));
    } else if (event.key === 'Escape') {
      this.close();
    } else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      this.#save();
    }
  }

  /** Unchanged text is not written: a write would turn null into empty data, raise the version and fire watches. */
  async #save() {
    const { czxid, version } = this.#stat;
    this.#area.readOnly = true; // Text that is typed during the write would be lost.
    try {
      if (this.isChanged) {
        await write('data', { path: this.#path, czxid, version }, this.#text.stored(this.#area.value));
      }
      this.close();
    } catch (refusal) {
      this.#report(refusal);
      this.#area.readOnly = false;
    }
  }
}
