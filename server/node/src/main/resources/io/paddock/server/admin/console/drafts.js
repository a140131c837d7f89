/**
 * The edits that are open in this page. An edit exists only in the page's memory, and belongs to the identities that began it. A new session
 * without these identities hides the edit until its author logs in again. While there is no session, the author can still copy the text.
 */
import { el } from './dom.js';
import { news, session } from './server.js';

/** For text fields. Without `autocomplete`, a browser writes their text to disk, to restore its tabs. */
export const PRIVATE_TEXT = { autocomplete: 'off', spellcheck: false };

const drafts = new Set();
let identities = [];

export class Draft {
  #author = identities;
  #content;
  #note;

  /** `discard` must close the edit and call `end`. */
  constructor(content, { isChanged, discard, logIn }) {
    this.#content = content;
    this.isChanged = isChanged;
    this.discard = discard;
    this.#note = el('div', { className: 'notes locked' },
      el('p', {}, `The session has ended. Log in as ${this.author} to continue the unsaved edit.`),
      el('div', { className: 'buttons' },
        el('button', { type: 'button', onclick: discard }, 'Discard'),
        el('button', { type: 'button', className: 'primary', onclick: logIn }, 'Log in')));
    drafts.add(this);
  }

  get author() {
    return this.#author.map(identity => identity.replace(/^\w+:/, '')).join(' and ');
  }

  belongsTo(who) {
    return this.#author.every(identity => who.includes(identity));
  }

  /** The content and the note take turns in the same place. */
  showTo(who) {
    if (this.belongsTo(who)) {
      this.#note.replaceWith(this.#content);
    } else if (this.isChanged()) {
      this.#content.replaceWith(this.#note);
    } else {
      this.discard();
    }
  }

  end() {
    drafts.delete(this);
  }
}

/** Returns the edits that do not belong to a session with these identities. */
export const draftsOfOthers = who => [...drafts].filter(draft => !draft.belongsTo(who));

for (const type of ['open', 'login']) {
  news.addEventListener(type, () => {
    identities = session.who;
    drafts.forEach(draft => draft.showTo(identities));
  });
}

// The browser asks before a reload, a logout or the closing of the tab.
addEventListener('beforeunload', event => [...drafts].some(draft => draft.isChanged()) && event.preventDefault());
