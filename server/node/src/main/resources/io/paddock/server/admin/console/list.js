/** Browsers limit the height of an element. In a longer list, one pixel of scrolling stands for several. */
const HEIGHT_MAX = 8_000_000;

/** A list of any length of which only the rows exist that are seen. */
export class VirtualList {
  #box;
  #inner;
  #source;
  #rows = new Map();
  #drawing = false;

  /**
   * `source` has `size()`, `key(index)` and `row(index)`, which makes an element, or `refresh(element, index)` for one that is
   * there already. All rows are as high as `--row` says.
   */
  constructor(box, source) {
    this.#box = box;
    this.#source = source;
    this.#inner = document.createElement('div');
    this.#inner.className = 'rows';
    this.#inner.setAttribute('role', 'presentation');
    box.append(this.#inner);
    box.addEventListener('scroll', () => this.draw(), { passive: true });
    new ResizeObserver(() => this.draw()).observe(box);
  }

  get rowHeight() {
    return parseFloat(getComputedStyle(this.#box).getPropertyValue('--row')) || 28;
  }

  /** Soon, and once for all calls until then. */
  draw() {
    if (!this.#drawing) {
      this.#drawing = true;
      requestAnimationFrame(() => {
        this.#drawing = false;
        this.#drawNow();
      });
    }
  }

  /** Sets the height, and returns how many pixels of the list one pixel of scrolling moves. */
  #layOut() {
    const full = this.#source.size() * this.rowHeight;
    const visible = this.#box.clientHeight;
    this.#inner.style.height = `${Math.min(full, HEIGHT_MAX)}px`;
    return full > HEIGHT_MAX ? (full - visible) / (HEIGHT_MAX - visible) : 1;
  }

  #drawNow() {
    const height = this.rowHeight;
    const scale = this.#layOut();
    const top = Math.round(this.#box.scrollTop * scale);
    const shift = this.#box.scrollTop - top;
    const first = Math.max(0, Math.floor(top / height) - 6);
    const last = Math.min(this.#source.size(), Math.ceil((top + this.#box.clientHeight) / height) + 6);
    const before = this.#rows;
    this.#rows = new Map();
    let previous = null;
    for (let index = first; index < last; index++) {
      let key = this.#source.key(index);
      key = this.#rows.has(key) ? `${key} ${index}` : key; // While a list changes, a row may stand there twice.
      let row = before.get(key);
      before.delete(key);
      if (row === undefined) {
        row = this.#source.row(index);
        // In the order of the list, for screen readers and the Tab key.
        this.#inner.insertBefore(row, previous === null ? this.#inner.firstChild : previous.nextSibling);
      }
      previous = row;
      this.#source.refresh(row, index);
      row.style.transform = `translateY(${index * height + (scale > 1 ? shift : 0)}px)`;
      this.#rows.set(key, row);
    }
    before.forEach(row => row.remove());
  }

  /** Scrolls no further than it takes. */
  show(index) {
    const height = this.rowHeight;
    const top = index * height;
    const scale = this.#layOut();
    const lowest = top + height - this.#box.clientHeight;
    if (top < this.#box.scrollTop * scale) {
      this.#box.scrollTop = Math.floor(top / scale);
    } else if (lowest > this.#box.scrollTop * scale) {
      this.#box.scrollTop = Math.ceil(lowest / scale);
    }
    this.draw();
  }

  get rowsSeen() {
    return Math.max(1, Math.floor(this.#box.clientHeight / this.rowHeight));
  }
}
