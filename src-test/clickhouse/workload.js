// One round, in a process of its own because chdb blocks its thread. Sends the measurements to the parent.
'use strict';

const assert = require('node:assert/strict');
const fs = require('node:fs');
const { Session } = require('chdb');
const { eventually, metric } = require('./paddock');

const ROWS = 20_000;
const [directory, port, s3Port, files] = process.argv.slice(2);

fs.writeFileSync(`${directory}/config.xml`, `<clickhouse>
  <zookeeper><node><host>127.0.0.1</host><port>${port}</port></node></zookeeper>
  <keeper_map_path_prefix>/clickhouse/keeper-map-tables</keeper_map_path_prefix>
</clickhouse>`);
const session = new Session(`${directory}/clickhouse`, { connectionArgs: [`--config-file=${directory}/config.xml`] });
const query = (sql) => session.query(sql, 'CSV').trim();
const countAndSum = (count) => `${count},${count * (count - 1) / 2}`;
const steps = {};

async function step(name, action) {
  const before = await metric(port, 'packets_received');
  const start = performance.now();
  await action();
  const ms = performance.now() - start;
  steps[name] = { ms, requests: await metric(port, 'packets_received') - before - 1 }; // mntr counts itself.
}

async function keeperMap() {
  await step('KeeperMap: create', () => query(
    "CREATE TABLE db.map (key UInt64, value UInt64) ENGINE = KeeperMap('/map') PRIMARY KEY key"));
  await step(`KeeperMap: insert ${ROWS} rows`, () => {
    for (let from = 0; from < ROWS; from += 2000) query(`INSERT INTO db.map SELECT number, number FROM numbers(${from}, 2000)`);
  });
  await step('KeeperMap: scan', () => assert.equal(query('SELECT count(), sum(value) FROM db.map'), countAndSum(ROWS)));
  await step('KeeperMap: look up 1000 keys, half of them missing', () => {
    const keys = Array.from({ length: 1000 }, (_, i) => ROWS - 500 + i);
    assert.equal(query(`SELECT count() FROM db.map WHERE key IN (${keys})`), '500');
  });
  await step('KeeperMap: delete 1000 rows', () => query('DELETE FROM db.map WHERE key < 1000'));
  assert.equal(query('SELECT count() FROM db.map'), `${ROWS - 1000}`);
  await step('KeeperMap: drop', () => query('DROP TABLE db.map SYNC'));
}

async function s3Queue() {
  query('CREATE TABLE db.rows (n UInt64) ENGINE = Memory');
  await step('S3Queue: create', () => query(
    `CREATE TABLE db.queue (n UInt64) ENGINE = S3Queue('http://127.0.0.1:${s3Port}/bucket/*.csv', NOSIGN, 'CSV')
     SETTINGS mode = 'unordered', keeper_path = '/clickhouse/queue', tracked_files_limit = 0, commit_on_select = 1`));
  query('SET stream_like_engine_allow_direct_select = 1');
  await step(`S3Queue: consume ${files} files`, () => eventually('all files', () => {
    query('INSERT INTO db.rows SELECT n FROM db.queue');
    return Number(query('SELECT count() FROM db.rows')) >= files;
  }));
  assert.equal(query('SELECT count(), sum(n) FROM db.rows'), countAndSum(files));
  await step('S3Queue: find no new file', () => assert.equal(query('SELECT n FROM db.queue'), ''));
  await step('S3Queue: drop', () => query('DROP TABLE db.queue SYNC'));
}

async function main() {
  query('CREATE DATABASE db');
  await keeperMap();
  await s3Queue();
  assert.ok(await metric(port, 'znode_count') < 20, 'ClickHouse has removed the znodes of its tables');
  const version = query('SELECT version()').replaceAll('"', '');
  session.cleanup();
  process.send({ version, steps }, () => process.disconnect());
}

main();
