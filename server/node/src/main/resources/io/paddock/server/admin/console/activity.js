/** Who asks for what: the busiest clients and paths of the last minute on all servers, and the requests that took long. */
import { el, ago, brief, bytes, loading, milliseconds, redraw, visiblePath } from './dom.js';
import { loginHint } from './dialogs.js';
import { ask, every } from './server.js';
import { SortableTable, missingServers } from './table.js';

const MEASURES = { requests: 'Requests', bytes: 'Bytes', time: 'Time' };
const FIELDS = { requests: 'requests_per_second', bytes: 'bytes_per_second', time: 'ms_per_second' };
const GROUPS_MAX = 20;

const pathLink = path => el('a', { href: `#tree:${encodeURI(path)}` }, visiblePath(path));

const SLOW_COLUMNS = [
  { title: 'Time', key: one => one.time, cell: one => `${ago(one.time)} ago` },
  { title: 'Latency', key: one => one.ms, cell: one => milliseconds(one.ms) },
  { title: 'Operation', text: true, key: one => one.operation, cell: one => one.operation.toLowerCase().replace(/_/g, ' ') },
  { title: 'Path', text: true, key: one => one.path ?? '', cell: one => one.path !== null && el('span', {}, one.below_path ? 'below ' : '', pathLink(one.path)) },
  { title: 'Client', text: true, key: one => one.address, cell: one => one.address },
  { title: 'Server', text: true, key: one => one.server, cell: one => String(one.server) },
];

/** Adds up the entries of all servers that have the same name. Each server sends only its busiest, so a sum can be too low. */
function merged(servers, list, name, field) {
  const sums = new Map();
  for (const server of servers) {
    for (const group of server[list]) {
      const sum = sums.get(group[name]) ?? { name: group[name], amount: 0, sessions: 0, below: false, servers: [] };
      sums.set(sum.name, {
        ...sum, amount: sum.amount + group[field], sessions: sum.sessions + group.sessions, below: sum.below || group.with_descendants, servers: [...sum.servers, server.id],
      });
    }
  }
  return [...sums.values()].sort((a, b) => b.amount - a.amount).slice(0, GROUPS_MAX);
}

/** Returns the activity of another server, or its id and a problem. */
function parsed({ id, json }) {
  try {
    const activity = JSON.parse(json);
    return activity.error === null ? { ...activity, id } : { id, problem: String(activity.error) };
  } catch {
    return { id, problem: 'its response is not JSON' };
  }
}

export class Activity {
  #by = 'requests';
  #choice = el('span', { className: 'choice', role: 'group', 'aria-label': 'Order by' });
  #clients = el('section', { className: 'card' });
  #paths = el('section', { className: 'card' });
  #slowTable = new SortableTable('', SLOW_COLUMNS, 'Time', 100);
  #noSlow = el('p', { className: 'empty' }, 'No slow requests.');
  #slow = el('section', { className: 'card wide' }, el('h2', {}, 'Slow requests'), this.#noSlow, this.#slowTable.element);
  #caption = el('div', { className: 'notes' });
  #results = el('div', { className: 'results' }, el('div', { className: 'cards' }, this.#clients, this.#paths), this.#slow);
  #stop;

  element = el('div', { className: 'page' },
    el('h1', {}, 'Activity', this.#choice),
    this.#caption,
    this.#results);

  enter() {
    this.#choose(this.#by);
    this.#caption.replaceChildren(loading());
    this.#results.hidden = true;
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
    const others = activity.others.map(parsed);
    const servers = [activity, ...others.filter(other => other.problem === undefined)].sort((a, b) => a.id - b.id);
    const where = ids => `server${ids.length > 1 ? 's' : ''} ${ids.join(', ')}`;
    redraw(this.#caption, el('p', { className: 'quiet' }, `The last minute on ${activity.id === null ? 'this server' : where(servers.map(server => server.id))}.`),
      ...missingServers([...activity.missing, ...others.filter(other => other.problem !== undefined)], 'is not included'));
    this.#results.hidden = false;
    const note = (group, text) => el('small', {}, ` ${[text, servers.length > 1 && `on ${where(group.servers)}`].filter(Boolean).join(', ')}`);
    this.#fill(this.#clients, 'Clients', merged(servers, 'clients', 'address', FIELDS[by]),
      client => [client.name, note(client, client.sessions > 1 && `${client.sessions} sessions`)]);
    this.#fill(this.#paths, 'Paths', merged(servers, 'paths', 'path', FIELDS[by]), path => [pathLink(path.name), note(path, path.below && 'and below')]);
    const slow = servers.flatMap(server => server.slow_requests.map(one => ({ ...one, server: server.id })));
    this.#slowTable.show(slow);
    this.#slowTable.element.hidden = slow.length === 0;
    this.#noSlow.hidden = slow.length > 0;
  }

  /** A busy server's last figures stay, below the reason. */
  #refused(refusal) {
    redraw(this.#caption, loginHint(refusal));
    this.#results.hidden ||= refusal.code !== 'BUSY';
    return null;
  }

  #fill(card, title, groups, name) {
    const say = { requests: brief, bytes, time: milliseconds }[this.#by];
    const most = groups[0]?.amount || 1;
    redraw(card, el('h2', {}, title), groups.length === 0
      ? el('p', { className: 'empty' }, 'No requests.')
      : el('ol', { className: 'bars' }, groups.map(group => {
        const bar = el('span', { className: 'bar' });
        bar.style.width = `${(100 * group.amount) / most}%`;
        return el('li', {}, bar, el('span', { className: 'name' }, name(group)), el('span', { className: 'much' }, `${say(group.amount)}/s`));
      })));
  }
}
