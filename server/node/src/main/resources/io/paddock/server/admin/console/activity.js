/** Who asks for what: the busiest clients and paths of the last minute, and the requests that took long. */
import { el, ago, brief, bytes, milliseconds, redraw } from './dom.js';
import { ask, every } from './server.js';

const MEASURES = { requests: 'Requests', bytes: 'Bytes', time: 'Time' };
const CAPTION = 'The last minute on this server.';

export class Activity {
  #by = 'requests';
  #choice = el('span', { className: 'choice', role: 'group', 'aria-label': 'Order by' });
  #clients = el('section', { className: 'card' });
  #paths = el('section', { className: 'card' });
  #slow = el('section', { className: 'card' });
  #caption = el('p', { className: 'quiet' }, CAPTION);
  #results = el('div', { className: 'results' }, el('div', { className: 'cards' }, this.#clients, this.#paths), this.#slow);
  #stop;

  element = el('div', { className: 'page' },
    el('h1', {}, 'Activity', this.#choice),
    this.#caption,
    this.#results);

  enter() {
    this.#choose(this.#by);
    this.#stop = every(2000, () => this.#load());
  }

  leave() {
    this.#stop?.();
  }

  #choose(by) {
    this.#by = by;
    redraw(this.#choice, ...Object.entries(MEASURES).map(([name, title]) => el('button', {
      type: 'button', 'aria-pressed': name === by,
      onclick: () => {
        this.#choose(name);
        this.#load();
      },
    }, title)));
  }

  async #load() {
    const by = this.#by;
    const activity = await ask('activity', { by }).catch(refusal => this.#refused(refusal));
    if (activity === null || by !== this.#by) {
      return;
    }
    this.#caption.textContent = CAPTION;
    this.#results.hidden = false;
    this.#fill(this.#clients, 'Clients', activity.clients ?? [], client => [client.address, client.sessions > 1 && el('small', {}, ` ${client.sessions} sessions`)]);
    this.#fill(this.#paths, 'Paths', activity.paths ?? [], ({ path, with_descendants: below }) => [
      el('a', { href: `#tree:${encodeURI(path)}` }, path), below && el('small', {}, ' and below')]);
    const slow = activity.slow_requests ?? [];
    redraw(this.#slow, el('h2', {}, 'Slow requests'), slow.length === 0
      ? el('p', { className: 'empty' }, 'No slow requests.')
      : el('div', { className: 'wide' }, el('table', {},
        el('thead', {}, el('tr', {}, ['Time', 'Latency', 'Operation', 'Client'].map(name => el('th', {}, name)))),
        el('tbody', {}, slow.map(one => el('tr', {},
          el('td', {}, `${ago(one.time)} ago`), el('td', {}, milliseconds(one.ms)),
          el('td', {}, `${one.operation.toLowerCase().replace(/_/g, ' ')} `, one.path !== null && el('a', { href: `#tree:${encodeURI(one.path)}` }, one.path)),
          el('td', {}, one.address)))))));
  }

  #refused({ code, message }) {
    if (code === 'RESTRICTED' || code === 'NO_AUTH') {
      this.#caption.textContent = message;
      this.#results.hidden = true;
    }
    return null;
  }

  #fill(card, title, groups, name) {
    const say = {
      requests: group => `${brief(group.requests_per_second)}/s`,
      bytes: group => `${bytes(group.bytes_per_second)}/s`,
      time: group => `${milliseconds(group.ms_per_second)}/s`,
    }[this.#by];
    const most = Math.max(...groups.map(group => group.share), 0.01);
    redraw(card, el('h2', {}, title), groups.length === 0
      ? el('p', { className: 'empty' }, 'No requests.')
      : el('ol', { className: 'bars' }, groups.map(group => {
        const bar = el('span', { className: 'bar' });
        bar.style.width = `${(100 * group.share) / most}%`;
        return el('li', {}, bar, el('span', { className: 'name' }, name(group)), el('span', { className: 'much' }, say(group)));
      })));
  }
}
