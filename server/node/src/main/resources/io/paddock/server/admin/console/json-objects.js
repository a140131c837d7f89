/** Finds the JSON values of a file, each on one line or on several, as a pretty-printer writes them. */

/**
 * Yields `{text, line, fieldLines, duplicates}` for each top-level value, and leaves the syntax to `JSON.parse`. `fieldLines` maps the name of
 * each field to its first line. `duplicates` has `{name, line}` of each field that one object has twice, which `JSON.parse` would hide.
 */
export function* valuesOf(lines) {
  let value;
  let open = []; // The names of the fields of each open object.
  for (let index = 0; index < lines.length; index++) {
    const text = unquoted(lines[index]);
    const line = index + 1;
    let from = 0;
    for (let at = 0; at < text.length; at++) {
      const char = text[at];
      if (char === ' ' || char === '\t') {
        continue;
      } else if (value === undefined) {
        value = { text: '', line, fieldLines: new Map(), duplicates: [] };
        from = at;
      }
      if (char === '{') {
        open.push(new Set());
      } else if (open.length === 0) {
        at = text.length; // This is no object, so the rest of the line is one invalid value.
      } else if (char === '}') {
        open.pop();
      } else if (char === '"') {
        const end = endOfString(text, at);
        value.lastString = text.slice(at, end + 1);
        open = end < text.length ? open : [];
        at = end;
      } else if (char === ':') {
        noteField(value, open.at(-1), line);
      }
      if (open.length === 0) {
        value.text += text.slice(from, at + 1);
        yield value;
        value = undefined;
      }
    }
    if (value !== undefined) {
      value.text += `${text.slice(from)}\n`;
    }
  }
  if (value !== undefined) {
    yield value;
  }
}

/** A spreadsheet quotes a cell that contains quotes, and doubles them. */
function unquoted(line) {
  const cell = line.trim();
  return /^"\{\s*""/.test(cell) && cell.endsWith('}"') ? cell.slice(1, -1).replaceAll('""', '"') : line;
}

/** Returns the index of the closing quote, or an index past the line if there is none. */
function endOfString(text, start) {
  let at = start + 1;
  while (at < text.length && text[at] !== '"') {
    at += text[at] === '\\' ? 2 : 1;
  }
  return at;
}

function noteField(value, siblings, line) {
  let name;
  try {
    name = JSON.parse(value.lastString);
  } catch {
    return; // The whole value is invalid too.
  }
  if (siblings.has(name)) {
    value.duplicates.push({ name, line });
  }
  siblings.add(name);
  if (!value.fieldLines.has(name)) {
    value.fieldLines.set(name, line);
  }
}
