// Uses ClickHouse's tables that depend on ZooKeeper. parts/access.py describes the arguments and the output.
// Debian's server has replicated tables but no TLS to ZooKeeper. The library chdb has TLS, but cannot write to replicated tables.
'use strict';

const assert = require('node:assert/strict');
const { execFileSync, spawn } = require('node:child_process');
const fs = require('node:fs');

const [servers, ...foreign] = process.argv.slice(2);
const store = '/etc/paddock/tls/clickhouse.pem';
const secure = fs.existsSync(store);
const directory = fs.mkdtempSync('/tmp/clickhouse');

function configure(settings) {
  const nodes = servers.split(',').map((server) => server.split(':'))
    .map(([host, port]) => `<node><host>${host}</host><port>${port}</port><secure>${Number(secure)}</secure></node>`);
  fs.writeFileSync(`${directory}/config.xml`, `<yandex><zookeeper>${nodes.join('')}</zookeeper>${settings}</yandex>`);
  return [`--config-file=${directory}/config.xml`];
}

function startLibrary() {
  const { Session } = require('chdb');
  const connectionArgs = configure(`<keeper_map_path_prefix>/</keeper_map_path_prefix>
    <openSSL><client><certificateFile>${store}</certificateFile><privateKeyFile>${store}</privateKeyFile>
    <caConfig>/etc/paddock/tls/ca.pem</caConfig><loadDefaultCAFile>false</loadDefaultCAFile></client></openSSL>`);
  const session = new Session(`${directory}/data`, { connectionArgs });
  return { query: (sql) => session.query(sql, 'CSV').trim(), stop: () => session.cleanup() };
}

function startServer() {
  const server = spawn('clickhouse-server', configure(`<logger><level>warning</level><log>/tmp/clickhouse.log</log></logger>
    <listen_host>127.0.0.1</listen_host><http_port>8123</http_port><tcp_port>9000</tcp_port>
    <interserver_http_host>127.0.0.1</interserver_http_host><interserver_http_port>9009</interserver_http_port>
    <path>${directory}/data/</path><mark_cache_size>1000000</mark_cache_size><timezone>UTC</timezone>
    <profiles><default/></profiles><quotas><default/></quotas>
    <users><default><password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota></default></users>`),
  { cwd: directory, stdio: 'inherit' });
  const curl = (...args) => execFileSync('curl', ['-s', '127.0.0.1:8123', ...args], { encoding: 'utf8' }).trim();
  curl('--retry-connrefused', '--retry', '100', '--retry-delay', '1');
  const query = (sql) => {
    const text = curl('--data-binary', sql);
    assert.ok(!text.includes('Exception'), text);
    return text;
  };
  return { query, stop: () => server.kill() };
}

const { query, stop } = secure ? startLibrary() : startServer();
const pause = () => new Promise((resolve) => setTimeout(resolve, 500));
const drop = () => query(`DROP TABLE db.t ${secure ? 'SYNC' : ''}`);

function create(parent) {
  const path = `${parent}/${Date.now()}`;
  const engine = secure ? `KeeperMap('${path}') PRIMARY KEY` : `ReplicatedMergeTree('${path}', 'r1') ORDER BY`;
  query(`CREATE TABLE db.t (key UInt64, value UInt64) ENGINE = ${engine} key`);
}

function attempt(action, request) {
  try {
    request();
    console.log('allowed', action);
  } catch (error) {
    assert.match(error.message, /Not authenticated/);
    console.log('refused', action);
  }
}

async function main() {
  console.log('ClickHouse', query('SELECT version()'));
  query('CREATE DATABASE db');
  for (const path of foreign) {
    if (!secure) attempt('read', () => query(`SELECT name, value FROM system.zookeeper WHERE path = '${path}'`));
    attempt('write', () => {
      create(path);
      drop();
    });
  }
  while (!fs.existsSync('/tmp/stop')) {
    create('/clickhouse/tables');
    for (const from of [0, 20]) query(`INSERT INTO db.t SELECT number + ${from}, number FROM numbers(20)`);
    await pause();
    assert.equal(query('SELECT count() FROM db.t'), '40');
    drop();
    console.log('round');
    await pause();
  }
  stop();
}

main();
