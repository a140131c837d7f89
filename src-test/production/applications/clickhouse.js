// Uses ClickHouse's tables that live in ZooKeeper. parts/access.py describes the arguments and the output.
'use strict';

const assert = require('node:assert/strict');
const fs = require('node:fs');
const { Session } = require('chdb');

const [servers, ...foreign] = process.argv.slice(2);
const store = '/etc/paddock/tls/clickhouse.pem';
const secure = fs.existsSync(store);
const nodes = servers.split(',').map((server) => server.split(':'))
  .map(([host, port]) => `<node><host>${host}</host><port>${port}</port><secure>${Number(secure)}</secure></node>`);
const tls = `<openSSL><client><certificateFile>${store}</certificateFile><privateKeyFile>${store}</privateKeyFile>
  <caConfig>/etc/paddock/tls/ca.pem</caConfig><loadDefaultCAFile>false</loadDefaultCAFile></client></openSSL>`;
fs.writeFileSync('/tmp/config.xml', `<clickhouse>
  <zookeeper>${nodes.join('')}</zookeeper>${secure ? tls : ''}
  <keeper_map_path_prefix>/clickhouse/maps</keeper_map_path_prefix><allow_zookeeper_write>true</allow_zookeeper_write>
</clickhouse>`);
const session = new Session(fs.mkdtempSync('/tmp/clickhouse'), { connectionArgs: ['--config-file=/tmp/config.xml'] });
const query = (sql) => session.query(sql, 'CSV').trim();

function attempt(action, sql) {
  try {
    query(sql);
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
    attempt('read', `SELECT name, value FROM system.zookeeper WHERE path = '${path}'`);
    attempt('write', `INSERT INTO system.zookeeper (path, name, value) VALUES ('${path}', 'clickhouse', 'value')`);
  }
  while (!fs.existsSync('/tmp/stop')) {
    query(`CREATE TABLE db.map (key UInt64, value UInt64) ENGINE = KeeperMap('/${Date.now()}') PRIMARY KEY key`);
    query('INSERT INTO db.map SELECT number, number FROM numbers(50)');
    query('DELETE FROM db.map WHERE key < 10');
    assert.equal(query('SELECT count() FROM db.map'), '40');
    query('DROP TABLE db.map SYNC');
    console.log('round');
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
  session.cleanup();
}

main();
