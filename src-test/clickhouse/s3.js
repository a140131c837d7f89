// The part of S3 that S3Queue uses: one read-only bucket whose files each hold one number.
'use strict';

const http = require('node:http');

const MODIFIED = new Date(0);

function listing(files, query) {
  const after = query.get('continuation-token') ?? query.get('start-after') ?? '';
  const left = [...files.keys()].filter((key) => key.startsWith(query.get('prefix') ?? '') && key > after);
  const page = left.slice(0, Number(query.get('max-keys') ?? 1000));
  const truncated = page.length < left.length;
  const entries = page.map((key) => `<Contents><Key>${key}</Key><Size>${files.get(key).length}</Size>`
    + `<LastModified>${MODIFIED.toISOString()}</LastModified><ETag>"${key}"</ETag></Contents>`);
  return `<?xml version="1.0"?><ListBucketResult><IsTruncated>${truncated}</IsTruncated>`
    + (truncated ? `<NextContinuationToken>${page.at(-1)}</NextContinuationToken>` : '')
    + `${entries.join('')}</ListBucketResult>`;
}

/** Serves /bucket/000000.csv and so on, on a free loopback port. */
async function start(count) {
  const files = new Map(Array.from({ length: count }, (_, i) => [`${String(i).padStart(6, '0')}.csv`, `${i}\n`]));
  const server = http.createServer((request, response) => {
    const url = new URL(request.url, 'http://127.0.0.1');
    const key = url.pathname.replace(/^\/bucket\/?/, '');
    const body = key === '' ? listing(files, url.searchParams) : files.get(key);
    response.writeHead(body === undefined ? 404 : 200, {
      'Content-Length': body?.length ?? 0, 'Last-Modified': MODIFIED.toUTCString(), ETag: `"${key}"`,
    });
    response.end(body);
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}

module.exports = { start };
