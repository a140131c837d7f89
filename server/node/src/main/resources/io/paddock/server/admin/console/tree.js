/** The tree of znodes: its rows, the selection and the keyboard. */
import { el, brief, bytes, count, visiblePath } from './dom.js';
import { Folder } from './folder.js';
import { VirtualList } from './list.js';
import { every, news, session } from './server.js';

/** The visible rows are read again, not watched: the watches of every row that was ever visible would pile up on the server. */
const ROWS_REFRESH_MS = 3000;

const parentOf = path => path.slice(0, path.lastIndexOf('/')) || '/';
export const nameOf = path => path.slice(path.lastIndexOf('/') + 1);
const namesOf = path => path.split('/').filter(name => name !== '');

export class Tree {
  #root = new Folder('/', 1, folder => this.#onUpdate(folder));
  #rootDetails = { children: 0, bytes: 0, owner: null };
  #selected = '/';
  #filters = new WeakMap();
  #box;
  #list;
  #onSelect;

  constructor(box, onSelect) {
    this.#box = box;
    this.#onSelect = onSelect;
    box.setAttribute('role', 'tree');
    box.setAttribute('aria-label', 'Znodes');
    box.tabIndex = 0;
    box.addEventListener('keydown', event => this.#onKey(event));
    this.#list = new VirtualList(box, {
      size: () => 1 + this.#root.size,
      key: line => this.#key(line),
      row: line => this.#makeRow(line),
      refresh: (row, line) => this.#refreshRow(row, line),
    });
    news.addEventListener('change', ({ detail }) => detail.type !== 'NODE_DATA_CHANGED' && this.#folder(detail.path)?.onChange());
    news.addEventListener('open', () => this.reload());
    news.addEventListener('login', () => this.reload());
    news.addEventListener('lost', () => this.#list.draw());
    every(ROWS_REFRESH_MS, () => this.#refreshRows());
    if (session.token !== null) {
      this.reload();
    }
  }

  /** Reads all open folders again, after a new session or a login. */
  reload() {
    this.#openFolders().forEach(folder => folder.load());
    this.#list.draw();
  }

  #openFolders() {
    const folders = [this.#root];
    for (const folder of folders) {
      folders.push(...folder.open.map(child => child.folder));
    }
    return folders;
  }

  #refreshRows() {
    if (session.token !== null && this.#box.clientHeight > 0) {
      this.#openFolders().forEach(folder => folder.expireDetails());
      this.#list.draw();
    }
  }

  /** Opens the ancestors of a znode and selects it. */
  async reveal(path) {
    this.#selected = path;
    let folder = this.#root;
    const names = namesOf(path);
    for (const [depth, name] of names.entries()) {
      if (!await this.#find(folder, name) || this.#selected !== path) {
        break;
      } else if (depth < names.length - 1) {
        folder = folder.openChild(name);
      }
    }
    if (this.#selected === path) {
      this.#list.show(this.#selectedLine());
    }
  }

  /** Updates a row from the details view, which has newer figures. */
  learned(path, { children, bytes: dataBytes }) {
    this.#learn(path, { children, bytes: dataBytes });
    this.#list.draw();
  }

  #learn(path, details) {
    if (path === '/') {
      Object.assign(this.#rootDetails, details);
    } else {
      this.#folder(parentOf(path))?.learn(nameOf(path), details);
    }
  }

  #onUpdate(listed) {
    if (listed?.message === null) {
      this.#learn(listed.path, { children: listed.all });
    }
    this.#list.draw();
  }

  async #find(folder, name) {
    if (folder.placeOf(name) === undefined && folder.filter !== '') {
      folder.setFilter('');
    }
    if (folder.placeOf(name) === undefined && folder.loading === null) {
      folder.load(); // The znode may be newer than the listing.
    }
    while (folder.loading !== null && !(folder.isComplete && folder.placeOf(name) !== undefined)) {
      await folder.loading;
    }
    return folder.placeOf(name) !== undefined;
  }

  /** Returns undefined unless the znode is open. */
  #folder(path) {
    return namesOf(path).reduce((folder, name) => folder?.child(name), this.#root);
  }

  #toggle(folder, name) {
    if (folder.child(name) !== undefined) {
      folder.closeChild(name);
    } else if (folder.details(name)?.children !== 0) {
      folder.openChild(name);
    }
    this.#list.draw();
  }

  /** The root has no folder, and the head of a folder has no name and no path. */
  #at(line) {
    if (line === 0) {
      return { folder: null, name: '/', path: '/' };
    }
    const { folder, place } = this.#root.at(line - 1);
    const name = folder.name(place);
    return { folder, name, path: name && folder.pathOf(name) };
  }

  #key(line) {
    const { folder, path } = this.#at(line);
    return path ?? `${folder.path}//${folder.message === null ? 'filter' : 'message'}`;
  }

  #makeRow(line) {
    const { folder, path } = this.#at(line);
    if (path === undefined) {
      return el('div', { className: folder.message === null ? 'row search' : 'row problem' });
    }
    const row = el('div', { className: 'row', role: 'treeitem' },
      el('span', { className: 'twist' }), el('span', { className: 'name' }), el('span', { className: 'much' }));
    const toggle = () => path !== '/' && this.#toggle(this.#folder(parentOf(path)), nameOf(path));
    row.addEventListener('click', event => (event.target.classList.contains('twist') && path !== '/' ? toggle() : this.#select(path)));
    row.addEventListener('dblclick', toggle);
    return row;
  }

  #filterField(folder) {
    if (!this.#filters.has(folder)) {
      this.#filters.set(folder, el('input', {
        type: 'search', 'aria-label': `Filter the children of ${folder.path}`, spellcheck: false,
        oninput: event => {
          folder.setFilter(event.target.value);
          this.#list.draw();
        },
        onkeydown: event => event.stopPropagation(),
      }));
    }
    return this.#filters.get(folder);
  }

  #refreshHead(row, folder) {
    if (folder.message !== null) {
      row.textContent = folder.message;
      return;
    }
    const field = this.#filterField(folder);
    if (row.firstChild !== field) {
      row.replaceChildren(field);
    }
    if (field.value !== folder.filter) {
      field.value = folder.filter;
    }
    const all = count(folder.all);
    field.placeholder = !folder.isComplete ? `Loading ${count(folder.received)} of ${all} names`
      : folder.isTruncated ? `Filter the oldest ${brief(folder.received)} of ${all} names` : `Filter ${all} names`;
  }

  #refreshRow(row, line) {
    const { folder, name, path } = this.#at(line);
    row.style.setProperty('--depth', folder === null ? 0 : folder.depth);
    if (path === undefined) {
      this.#refreshHead(row, folder);
      return;
    }
    const node = folder === null ? this.#rootDetails : folder.details(name);
    const open = folder === null || folder.child(name) !== undefined;
    row.id = `row_${encodeURI(path)}`;
    row.classList.toggle('selected', path === this.#selected);
    row.classList.toggle('ephemeral', Boolean(node?.owner));
    row.setAttribute('aria-level', folder === null ? 1 : folder.depth + 1);
    row.setAttribute('aria-selected', path === this.#selected);
    if (node?.children > 0) {
      row.setAttribute('aria-expanded', open);
    } else {
      row.removeAttribute('aria-expanded');
    }
    const [twist, label, much] = row.children;
    twist.textContent = node?.children > 0 && folder !== null ? '›' : '';
    twist.classList.toggle('open', open);
    label.textContent = visiblePath(name);
    much.textContent = node?.children > 0 ? brief(node.children) : node?.bytes > 0 ? bytes(node.bytes) : '';
    much.title = node?.children > 0 ? 'children' : 'data';
    if (path === this.#selected) {
      this.#box.setAttribute('aria-activedescendant', row.id);
    }
  }

  #select(path) {
    this.#selected = path;
    this.#list.draw();
    this.#onSelect(path);
  }

  /** Returns the line of the selected znode, or of its closest visible ancestor. */
  #selectedLine() {
    let folder = this.#root;
    let line = 0;
    for (const name of namesOf(this.#selected)) {
      const place = folder?.placeOf(name);
      if (place === undefined) {
        break;
      }
      line += 1 + folder.lineOf(place);
      folder = folder.child(name);
    }
    return line;
  }

  #onKey(event) {
    const line = this.#selectedLine();
    const { folder, name } = this.#at(line);
    const step = { ArrowDown: 1, ArrowUp: -1, PageDown: this.#list.rowsSeen, PageUp: -this.#list.rowsSeen, Home: -line, End: this.#root.size }[event.key];
    const open = folder?.child(name) !== undefined;
    if (step !== undefined) {
      this.#move(line, step);
    } else if (event.key === 'ArrowRight' && folder !== null) {
      if (open) {
        this.#move(line, 1);
      } else {
        this.#toggle(folder, name);
      }
    } else if (event.key === 'ArrowLeft' && folder !== null) {
      if (open) {
        this.#toggle(folder, name);
      } else {
        this.#select(folder.path);
        this.#list.show(this.#selectedLine());
      }
    } else {
      return;
    }
    event.preventDefault();
  }

  /** Skips the head of a folder. */
  #move(from, step) {
    const last = this.#root.size;
    let line = Math.max(0, Math.min(last, from + step));
    if (this.#at(line).path === undefined) {
      line += step > 0 && line < last ? 1 : -1;
    }
    this.#list.show(line);
    this.#select(this.#at(line).path);
  }
}
