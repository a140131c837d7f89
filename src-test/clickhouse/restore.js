// Deletes the znodes of a replicated table, and restores them by the runbook. ClickHouse numbers its parts with sequential znodes, and
// acknowledges but drops an insert whose number a merged part already covers.
'use strict';

const assert = require('node:assert/strict');
const { execFileSync, spawn } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const { eventually, freePort, start } = require('./paddock');

const [home, directory] = process.argv.slice(2);
const run = (script, ...args) => execFileSync(`${home}/bin/${script}`, args, { encoding: 'utf8' });

async function startClickHouse(paddockPort) {
  const port = await freePort();
  fs.writeFileSync(`${directory}/config.xml`, `<yandex>
  <logger><level>warning</level><log>${directory}/clickhouse.log</log></logger>
  <listen_host>127.0.0.1</listen_host><http_port>${port}</http_port><tcp_port>${await freePort()}</tcp_port>
  <interserver_http_host>127.0.0.1</interserver_http_host><interserver_http_port>${await freePort()}</interserver_http_port>
  <keep_alive_timeout>600</keep_alive_timeout>
  <path>${directory}/clickhouse/</path><mark_cache_size>1000000</mark_cache_size><timezone>UTC</timezone>
  <zookeeper><node><host>127.0.0.1</host><port>${paddockPort}</port></node></zookeeper>
  <profiles><default/></profiles><quotas><default/></quotas>
  <users><default><password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota></default></users>
</yandex>`);
  // With CAP_NET_ADMIN, ClickHouse asks for task statistics, which the kernel refuses in a user namespace.
  const command = ['--bounding-set=-net_admin', 'clickhouse-server', `--config-file=${directory}/config.xml`];
  const server = spawn('setpriv', command, { cwd: directory, stdio: 'inherit' });
  const query = async (sql) => {
    const response = await fetch(`http://127.0.0.1:${port}/`, { method: 'POST', body: sql });
    const text = (await response.text()).trim();
    assert.ok(response.ok, text);
    return text;
  };
  await eventually('ClickHouse', () => {
    if (server.exitCode !== null) throw new Error(fs.readFileSync(`${directory}/clickhouse.log`, 'utf8'));
    return query('SELECT 1').catch(() => false);
  });
  return { query, stop: () => server.kill() && once(server, 'exit') };
}

async function main() {
  const paddock = await start(home, directory, false);
  const { query, stop } = await startClickHouse(paddock.port);
  const insertAndMerge = async (from, to) => {
    await eventually('the table', async () => await query('SELECT is_leader AND NOT is_readonly FROM system.replicas') === '1');
    for (let n = from; n < to; n++) await query(`INSERT INTO t VALUES (${n})`);
    assert.equal(await query('SELECT count() FROM t'), `${to}`);
    console.log(`The table has ${to} rows.`);
    await eventually('the merge', async () => {
      await query('OPTIMIZE TABLE t');
      return await query("SELECT count() FROM system.parts WHERE table = 't' AND active") === '1';
    });
    assert.equal(await query('SELECT count(), sum(n) FROM t'), `${to}\t${to * (to - 1) / 2}`);
  };
  await query("CREATE TABLE t (n UInt64) ENGINE = ReplicatedMergeTree('/tables/t', 'r1') ORDER BY n");
  await insertAndMerge(0, 20);

  await query('DETACH TABLE t');
  const address = `127.0.0.1:${paddock.port}`;
  run('zkCli.sh', '-server', address, 'deleteall', '/tables/t');
  const source = ['--dir', `${directory}/data`];
  const deletes = run('paddock', 'history', '/tables/t', '--op', 'delete', '--limit', 'all', '--json', ...source).trim().split('\n')
    .map((line) => JSON.parse(line));
  const mistake = deletes.findLast(({ session }) => session === deletes[0].session);
  console.log(run('paddock', 'restore-subtree', '/tables/t', '--before', mistake.zxid, '--apply', '--server', address, ...source).trim());
  await query('ATTACH TABLE t');

  await insertAndMerge(20, 30);
  console.log(`ClickHouse ${await query('SELECT version()')} has kept 20 inserts before the restore, and 10 after it.`);
  await stop();
  await paddock.stop();
}

main();
