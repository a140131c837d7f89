// Runs the workload on fresh servers, alternately without and with the extensions, and prints the medians. Start it by ./run.
'use strict';

const assert = require('node:assert/strict');
const { fork } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const paddock = require('./paddock');
const s3 = require('./s3');

const FILES = 1000;
const [home, work, rounds] = process.argv.slice(2);

async function round(s3Port, extensions) {
  const directory = fs.mkdtempSync(`${work}/round-`);
  const server = await paddock.start(home, directory, extensions);
  try {
    const workload = fork(`${__dirname}/workload.js`, [directory, server.port, s3Port, FILES]);
    let result;
    workload.on('message', (message) => { result = message; });
    const [code] = await once(workload, 'close');
    assert.equal(code, 0, `The workload failed with keeperExtensions=${extensions}`);
    return result;
  } finally {
    await server.stop();
  }
}

function median(results, step, figure) {
  const values = results.map((result) => result.steps[step][figure]).sort((a, b) => a - b);
  return Math.round(values[Math.floor(values.length / 2)]);
}

async function main() {
  const bucket = await s3.start(FILES);
  const off = [];
  const on = [];
  for (let i = 0; i < rounds; i++) {
    off.push(await round(bucket.address().port, false));
    on.push(await round(bucket.address().port, true));
  }
  bucket.close();

  console.log(`ClickHouse ${on[0].version}, medians of ${rounds} rounds\n`);
  console.log('| step | requests, off | requests, on | ms, off | ms, on |\n|---|--:|--:|--:|--:|');
  for (const step of Object.keys(on[0].steps)) {
    const figures = ['requests', 'ms'].flatMap((figure) => [median(off, step, figure), median(on, step, figure)]);
    console.log(`| ${step} | ${figures.join(' | ')} |`);
  }
  for (const step of ['KeeperMap: scan', 'S3Queue: drop']) {
    assert.ok(median(on, step, 'requests') < median(off, step, 'requests'), `ClickHouse uses the extensions for "${step}"`);
  }
}

main();
