/**
 * The session of this page with the server. It lasts as long as the stream of events that is read here; a page that nobody looks
 * at lets it go after some minutes, and gets another one when somebody does.
 */

/** Why the server did not do what it was asked. */
export class Refusal extends Error {
  constructor(message, code) {
    super(message);
    this.code = code;
  }
}

/** Tells `open`, `lost` (with why), `restricted` (the console may not show znodes) and `change` (type and path of a znode). */
export const news = new EventTarget();

/** `isNew` is true until the first attempt to open a session has succeeded or failed. */
export const session = { isNew: true, token: null, id: null, readOnly: false, who: [], verified: false, restricted: null };

const AGAIN_MS = 2000;

function url(question, parameters = {}) {
  const address = new URL(`api/${question}`, document.baseURI);
  for (const [name, value] of Object.entries(parameters)) {
    address.searchParams.set(name, value);
  }
  address.hash = '';
  return address;
}

/** Sends a GET request, or a POST request if there is a body. Returns the response unless the server refused. */
export async function request(question, parameters, body, signal) {
  let response;
  try {
    response = await fetch(url(question, parameters), {
      method: body === undefined ? 'GET' : 'POST',
      headers: { 'x-paddock-console': session.token ?? 'none' },
      body,
      signal,
    });
  } catch {
    throw unreachable();
  }
  if (!response.ok) {
    const answer = await response.json().catch(() => ({ error: `The server returned HTTP status ${response.status}.` }));
    throw new Refusal(answer.error, answer.code);
  }
  return response;
}

const unreachable = () => new Refusal('The server is unreachable.', 'SILENT');

/** As `request`, for a JSON response. */
export async function ask(question, parameters, body, signal) {
  return (await request(question, parameters, body, signal)).json().catch(() => {
    throw unreachable();
  });
}

/** Yields each line of a streamed response as `[fields, text]`. Aborting the signal, or leaving the loop, stops the work on the server. */
export async function* streamLines(question, parameters, signal) {
  const response = await request(question, parameters, undefined, signal);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  let ended = false;
  try {
    for (;;) {
      const { done, value } = await reader.read().catch(() => ({ done: true }));
      if (done) {
        break;
      }
      const lines = value.split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop();
      for (const line of lines) {
        signal?.throwIfAborted();
        const fields = JSON.parse(line);
        if (fields.error !== undefined) {
          throw new Refusal(fields.error, fields.code);
        }
        ended = fields.end === true;
        if (!ended) {
          yield [fields, line];
        }
      }
    }
  } finally {
    reader.cancel().catch(() => {});
  }
  signal?.throwIfAborted();
  if (!ended) {
    throw unreachable();
  }
}

/** As `streamLines`, with only the fields. */
export async function* stream(question, parameters, signal) {
  for await (const [fields] of streamLines(question, parameters, signal)) {
    yield fields;
  }
}

/** A client certificate gives the session an identity without a login. */
export const hasPassword = () => session.who.some(who => who.startsWith('digest:'));

export async function logIn(scheme, credential) {
  const { who, verified } = await ask('login', { scheme }, credential);
  Object.assign(session, { who, verified });
  tell('login');
}

function tell(type, detail) {
  news.dispatchEvent(new CustomEvent(type, { detail }));
}

/** Keeps a session, for as long as the page is there. */
export async function live() {
  for (;;) {
    const why = await listen();
    session.isNew = false;
    if (session.restricted !== null) {
      tell('restricted');
      return;
    }
    Object.assign(session, { token: null, id: null, who: [] });
    tell('lost', why);
    await new Promise(resolve => setTimeout(resolve, AGAIN_MS));
    await seen();
  }
}

/** Resolves when somebody looks at the page. */
export function seen() {
  return new Promise(resolve => {
    const look = () => {
      if (!document.hidden) {
        document.removeEventListener('visibilitychange', look);
        resolve();
      }
    };
    document.addEventListener('visibilitychange', look);
    look();
  });
}

/** Until the stream ends; answers why it did. */
async function listen() {
  let why = 'The server is unreachable.';
  try {
    const response = await fetch(url('live'), { headers: { 'x-paddock-console': 'none' } });
    if (!response.ok) {
      const { error, code } = await response.json();
      session.restricted = code === 'RESTRICTED' ? error : null;
      return error;
    }
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const events = (text + part.value).split('\n\n');
      text = events.pop();
      for (const event of events) {
        const lines = /^event: (.*)\ndata: (.*)$/.exec(event);
        if (lines !== null) {
          const fields = JSON.parse(lines[2]);
          why = lines[1] === 'end' ? fields.reason : why;
          onEvent(lines[1], fields);
        }
      }
    }
  } catch {
    // Told by whoever waits for the end.
  }
  return why;
}

function onEvent(type, fields) {
  if (type === 'open') {
    Object.assign(session, { isNew: false, token: fields.token, id: fields.session, readOnly: fields.readOnly, who: fields.who });
    tell('open');
  } else if (type === 'change') {
    tell('change', fields);
  }
}

/** Does something again and again while the page is looked at. Answers what ends that. */
export function every(ms, action) {
  let ended = false;
  (async () => {
    while (!ended) {
      await seen();
      if (!ended) {
        await action();
      }
      await new Promise(resolve => setTimeout(resolve, ms));
    }
  })();
  return () => {
    ended = true;
  };
}
