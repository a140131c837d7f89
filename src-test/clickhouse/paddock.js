// A standalone Paddock server for one round.
'use strict';

const { spawn } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const net = require('node:net');
const { text } = require('node:stream/consumers');
const { setTimeout } = require('node:timers/promises');

/** Polls until the condition holds, for 2 minutes at most. */
async function eventually(what, condition) {
  const deadline = Date.now() + 120_000;
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${what}`);
    await setTimeout(20);
  }
}

async function freePort() {
  const socket = net.createServer().listen(0, '127.0.0.1');
  await once(socket, 'listening');
  const { port } = socket.address();
  await once(socket.close(), 'close');
  return port;
}

/** Returns a number of mntr, or NaN while the server does not respond. */
async function metric(port, name) {
  const socket = net.connect(port, '127.0.0.1');
  socket.write('mntr');
  const answer = await text(socket).catch(() => '');
  return Number(answer.match(new RegExp(`^zk_${name}\\t(\\d+)`, 'm'))?.[1]);
}

async function start(home, directory, extensions) {
  const port = await freePort();
  fs.writeFileSync(`${directory}/zoo.cfg`, [`dataDir=${directory}/data`, `clientPort=${port}`, 'clientPortAddress=127.0.0.1',
    'admin.enableServer=false', '4lw.commands.whitelist=mntr', `keeperExtensions=${extensions}`].join('\n'));
  const log = fs.openSync(`${directory}/server.log`, 'w');
  const server = spawn(`${home}/bin/zkServer.sh`, ['start-foreground', `${directory}/zoo.cfg`], {
    env: { ...process.env, ZOO_LOG_DIR: directory }, stdio: ['ignore', log, log],
  });
  await eventually('the server', async () => {
    if (server.exitCode !== null) throw new Error(fs.readFileSync(`${directory}/server.log`, 'utf8'));
    return await metric(port, 'znode_count') > 0;
  });
  return { port, stop: () => server.kill() && once(server, 'exit') };
}

module.exports = { eventually, freePort, metric, start };
