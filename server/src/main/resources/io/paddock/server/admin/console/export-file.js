/** The file format of the shell's `export` and `import` commands: a header line, then one JSON line per znode, parents first. */
import { bytes, count } from './dom.js';
import { decode } from './bytes.js';

/** The page holds a whole file in memory. */
export const FILE_BYTES_MAX = 256 << 20;

/** The server's rules for paths: no empty or relative name, and no control, surrogate or private character. */
const INVALID_PATH = /^(?!\/)|\/\/|[^/]\/$|\/\.\.?(\/|$)|[\u0000-\u001f\u007f-\u009f\ud800-\uf8ff\ufff0-\uffff]/;
const LONE_SURROGATE = /\p{Surrogate}/u;
const UTF8 = new TextEncoder();

export const isValidPath = path => !INVALID_PATH.test(path);

/** Returns the text of a file from a map of relative paths to lines. As in the shell, a subtree directly follows its root, and siblings are sorted. */
export function sortedLines(header, lines) {
  const keys = Array.from(lines.keys(), path => path.replaceAll('/', '\0')).sort();
  return [header, ...keys.map(key => lines.get(key.replaceAll('\0', '/')))].map(line => `${line}\n`);
}

/** Checks a whole file, and returns `{root, znodes}`. A znode is `{line, path, data, acl, ephemeral}`. Throws an error that names the line. */
export async function readExport(file) {
  if (file.size > FILE_BYTES_MAX) {
    throw new Error(`The file has ${bytes(file.size)}, and the console imports at most ${bytes(FILE_BYTES_MAX)}. Use import in zkCli.sh.`);
  }
  const lines = textOf(new Uint8Array(await file.arrayBuffer())).split(/\r\n?|\n/);
  const first = lines.findIndex(line => line.trim() !== '');
  const root = rootOf(lines[first]);
  const znodes = [];
  const seen = new Map();
  const missingParents = new Map();
  for (let index = first + 1; index < lines.length; index++) {
    if (lines[index].trim() === '') {
      continue;
    }
    try {
      const znode = { line: index + 1, ...znodeOf(objectOf(lines[index])) };
      const { path, line } = znode;
      require(!seen.has(path), () => `the path ${quote(path)} is already on line ${count(seen.get(path))}`);
      require(!missingParents.has(path), () => `${quote(path)} must come before its child on line ${count(missingParents.get(path))}`);
      const parent = path.slice(0, path.lastIndexOf('/')) || '/';
      seen.set(path, line);
      if (!seen.has(parent) && !missingParents.has(parent)) {
        missingParents.set(parent, line);
      }
      znodes.push(znode);
    } catch (problem) {
      throw new Error(`Line ${count(index + 1)}: ${problem.message}.`);
    }
  }
  require(znodes.length > 0, () => 'The file has a header but no znodes.');
  return { root, znodes };
}

/** Editors save UTF-8 or UTF-16, with or without a byte order mark. The decoder removes the mark. */
function textOf(content) {
  const [first, second] = content;
  const encoding = first === 0xfe || first === 0 ? 'utf-16be' : first === 0xff || second === 0 ? 'utf-16le' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    throw new Error('The file is not UTF-8 text. Choose an export file, or save it as UTF-8.');
  }
}

function rootOf(line) {
  let header;
  try {
    header = objectOf(line);
  } catch {
    header = {};
  }
  require(header.export === 1 && typeof header.root === 'string' && isValidPath(header.root),
    () => 'This is not an export file. Its first line must be a header such as {"export":1,"root":"/app"}.');
  return header.root;
}

function objectOf(line) {
  // A spreadsheet quotes a cell that contains quotes, and doubles them.
  const cell = line.trim();
  const json = cell.startsWith('"{') && cell.endsWith('}"') ? cell.slice(1, -1).replaceAll('""', '"') : cell;
  let value;
  try {
    value = JSON.parse(json);
  } catch (problem) {
    throw new Error(`expected a JSON object (${problem.message})`);
  }
  require(json.startsWith('{'), () => 'expected a JSON object');
  return value;
}

function znodeOf({ path, data = null, encoding = 'utf-8', acl, ephemeral = false }) {
  require(typeof path === 'string' && isValidPath(path), () => `"path" is ${quote(path)}; expected a znode path such as "/a/b"`);
  require(data === null || isText(data), () => `"data" is ${quote(data)}; expected a Unicode string or null`);
  require(encoding === 'utf-8' || encoding === 'base64', () => `"encoding" is ${quote(encoding)}; expected "base64" or no such field`);
  require(typeof ephemeral === 'boolean', () => `"ephemeral" is ${quote(ephemeral)}; expected true or false`);
  require(Array.isArray(acl) && acl.length > 0 && acl.every(isAclEntry),
    () => `"acl" is ${quote(acl)}; expected a list such as [{"scheme":"world","id":"anyone","perms":31}]`);
  try {
    return { path, data: data !== null && encoding === 'base64' ? decode(data) : data, acl, ephemeral };
  } catch {
    throw new Error('"data" is not valid base64');
  }
}

const isText = value => typeof value === 'string' && !LONE_SURROGATE.test(value);
const isAclEntry = entry => isText(entry?.scheme) && isText(entry.id) && entry.perms === (entry.perms | 0);

function quote(value) {
  const text = JSON.stringify(value) ?? 'missing';
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}

function require(condition, message) {
  if (!condition) {
    throw new Error(message());
  }
}

/** Encodes a znode as the record of a create request in ZooKeeper's protocol: path, data, ACL, and flags 0. */
export function createRecord(path, { data, acl }) {
  const fields = [path, data ?? -1, acl.length, ...acl.flatMap(({ perms, scheme, id }) => [perms, scheme, id]), 0]
    .map(field => (typeof field === 'string' ? UTF8.encode(field) : field));
  const record = new Uint8Array(fields.reduce((sum, field) => sum + 4 + (field.length ?? 0), 0));
  const view = new DataView(record.buffer);
  let offset = 0;
  for (const field of fields) {
    view.setInt32(offset, field.length ?? field);
    offset += 4;
    if (typeof field !== 'number') {
      record.set(field, offset);
      offset += field.length;
    }
  }
  return record;
}
