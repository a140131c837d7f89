/** A number that changes: what it is now, and a line of the last minutes. */
import { el } from './dom.js';

const SVG = 'http://www.w3.org/2000/svg';
const POINTS = 90;
/** So many points fill the drawing at first. */
const POINTS_MIN = 30;
const WIDTH = 240;
const HEIGHT = 48;

function shape(name, attributes) {
  const element = document.createElementNS(SVG, name);
  Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value));
  return element;
}

export class Plot {
  #points = [];
  #say;
  #now = el('strong', {}, '–');
  #most = el('small', {});
  #area = shape('path', { class: 'area' });
  #line = shape('path', { class: 'line' });

  /** `say` makes a text of a number. */
  constructor(title, say) {
    this.#say = say;
    const drawing = shape('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' });
    drawing.append(this.#area, this.#line);
    this.element = el('figure', { className: 'plot' }, el('figcaption', {}, title, this.#most), this.#now, drawing);
  }

  /** Null if nothing is known of this moment. */
  add(value) {
    this.#points.push(value);
    if (this.#points.length > POINTS) {
      this.#points.shift();
    }
    const known = this.#points.filter(point => point !== null);
    const most = Math.max(...known, 0);
    this.#now.textContent = value === null ? '–' : this.#say(value);
    this.#most.textContent = known.length > 1 ? `max ${this.#say(most)}` : '';
    const step = WIDTH / (Math.max(POINTS_MIN, this.#points.length) - 1);
    const left = WIDTH - (this.#points.length - 1) * step;
    const place = (point, index) => `${(left + index * step).toFixed(1)} ${(HEIGHT - 2 - (most === 0 ? 0 : (point ?? 0) / most) * (HEIGHT - 6)).toFixed(1)}`;
    const way = this.#points.map(place).join('L');
    this.#line.setAttribute('d', `M${way}`);
    this.#area.setAttribute('d', `M${left.toFixed(1)} ${HEIGHT}L${way}L${WIDTH} ${HEIGHT}Z`);
  }
}
