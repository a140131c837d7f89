/** The data of a znode as text, as JSON or as bytes. All of it becomes text nodes. */
import { el } from './dom.js';
import { VirtualList } from './list.js';

/** Longer JSON is laid out, and stays without colours. */
const COLOURED_MAX = 200_000;
const TOKENS = /("(?:[^"\\]|\\.)*")(\s*:)?|(-?\d[\d.eE+-]*)|(true|false|null)|[^"\d\-tfn]+|./g;
/** A part of a long text: up to 200 whole lines. */
const BLOCK = /(?:[^\n]*\n|[^\n]+){1,200}/g;
const BYTES_PER_LINE = 16;
/** Or the blanks of what is deeply nested would grow with the square of its length. */
const INDENTS_MAX = 40;

export function decode(base64) {
  return Uint8Array.from(atob(base64), letter => letter.charCodeAt(0));
}

/** Null if these bytes are no text. */
export function textOf(bytes) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return /[\u0000-\u0008\u000e-\u001f]/.test(text) ? null : text;
  } catch {
    return null;
  }
}

/** Laid out; null if it is no JSON, or a lone word or number. */
export function jsonOf(text) {
  if (text === null || !/^\s*[[{]/.test(text)) {
    return null;
  }
  try {
    JSON.parse(text);
    return layOut(text);
  } catch {
    return null;
  }
}

/** By the text itself: numbers keep all their digits, and keys their order. */
function layOut(text) {
  let depth = 0;
  let result = '';
  const line = () => `\n${'  '.repeat(Math.min(depth, INDENTS_MAX))}`;
  for (const [part, empty] of text.matchAll(/(\[\s*]|\{\s*})|"(?:[^"\\]|\\.)*"|[[\]{}:,]|[^\s"[\]{}:,]+/g)) {
    if (empty !== undefined) {
      result += empty[0] + empty.at(-1);
    } else if (part === '{' || part === '[') {
      depth++;
      result += part + line();
    } else if (part === '}' || part === ']') {
      depth--;
      result += line() + part;
    } else {
      result += part === ',' ? `,${line()}` : part === ':' ? ': ' : part;
    }
  }
  return result;
}

export function jsonView(text) {
  return blocksView('text json', text, text.length > COLOURED_MAX ? plain : coloured);
}

export function textView(text) {
  return blocksView('text', text, plain);
}

const plain = text => text;

function coloured(text) {
  const tokens = document.createDocumentFragment();
  for (const [part, string, colon, number, word] of text.matchAll(TOKENS)) {
    const kind = colon !== undefined ? 'key' : string !== undefined ? 'string' : number !== undefined ? 'number' : word !== undefined ? 'word' : null;
    tokens.append(kind === null ? part : el('span', { className: kind }, part));
  }
  return tokens;
}

/** The layout of 100,000 lines stops the page for seconds. With blocks, the browser lays out only the lines near the visible ones. */
function blocksView(className, text, format) {
  const [first = '', ...rest] = text.match(BLOCK) ?? [];
  return el('pre', { className, tabIndex: 0 }, el('span', {}, format(first)), rest.map(block => el('span', { className: 'later' }, format(block))));
}

/** Places, bytes and letters; only the lines that are seen exist. */
export function bytesView(bytes) {
  const view = el('div', { className: 'text bytes', tabIndex: 0 });
  view.style.setProperty('--lines', Math.ceil(bytes.length / BYTES_PER_LINE));
  new VirtualList(view, {
    size: () => Math.ceil(bytes.length / BYTES_PER_LINE),
    key: line => line,
    row: () => el('div', { className: 'row' }),
    refresh: (row, line) => {
      const part = [...bytes.subarray(line * BYTES_PER_LINE, (line + 1) * BYTES_PER_LINE)];
      const place = (line * BYTES_PER_LINE).toString(16).padStart(6, '0');
      const digits = part.map(byte => byte.toString(16).padStart(2, '0')).join(' ').padEnd(BYTES_PER_LINE * 3);
      const letters = part.map(byte => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '·')).join('');
      row.textContent = `${place}  ${digits} ${letters}`;
    },
  });
  return view;
}
