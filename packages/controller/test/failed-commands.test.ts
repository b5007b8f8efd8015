// What the real libraries for commands resolve with or throw, for a success and for each failure.
import { exec, execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { execa, execaSync } from 'execa';
import { NodeSSH } from 'node-ssh';
import shelljs from 'shelljs';
import ssh2 from 'ssh2';
import { x, xSync } from 'tinyexec';
import { $ } from 'zx';
import { describeErrorForLog, describeErrorForNode } from '../src/node-pools/error-text.js';
import { throwIfFailed } from '../src/node-pools/failed-result.js';

const fails = 'echo swordfish >&2; exit 3';
const dies = 'echo swordfish >&2; kill $$';
const withCode = 'a command failed with exit code 3';
const withSignal = 'a command failed with SIGTERM';
const withoutCode = 'a command has no exit code: it still runs, was killed or lost its connection';

const hostKey = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 }).private;
const server = new ssh2.Server({ hostKeys: [hostKey] }, (client) => {
  client.on('authentication', (request) => request.accept());
  client.on('session', (acceptSession) =>
    acceptSession().on('exec', (accept, _, { command }) => {
      const channel = accept();
      channel.stderr.write('swordfish');
      if (command === 'kill') channel.exit('TERM');
      else if (command !== 'reboot') channel.exit(Number(command));
      channel.end();
    }),
  );
});
const ssh = new NodeSSH();

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  await ssh.connect({ host: '127.0.0.1', port, username: 'root', password: 'any' });
});

afterAll(async () => {
  ssh.dispose();
  await once(server.close(), 'close');
});

const sh = (script: string): [string, string[]] => ['sh', ['-c', script]];
const zx = $({ quiet: true, nothrow: true });

async function endedProcess(script: string): Promise<unknown> {
  const child = spawn(...sh(script));
  await once(child, 'close');
  return child;
}

/** Returns what the Node and the log say about an update, or undefined if it has succeeded. */
async function failureOf(update: () => unknown): Promise<readonly string[] | undefined> {
  try {
    throwIfFailed(await update());
    return undefined;
  } catch (error) {
    return [describeErrorForNode(error), describeErrorForLog(error)];
  }
}

it.each<[string, () => unknown]>([
  ['spawnSync', () => spawnSync('true')],
  ['exec', () => promisify(exec)('echo warning >&2')],
  ['a process that has ended', () => endedProcess('true')],
  ['the event close', () => once(spawn('true'), 'close')],
  ['execa', () => execa('true')],
  ['execa without output', () => execa('true', { stdio: 'ignore' })],
  ['zx', () => zx`true`],
  ['a list of zx', () => Promise.all([zx`true`, zx`true`])],
  ['node-ssh', () => ssh.execCommand('0')],
  ['tinyexec', () => x('true')],
  ['tinyexec, synchronous', () => xSync('true')],
  ['shelljs', () => shelljs.exec('true')],
  ['a list of files from shelljs', () => shelljs.ls('/')],
])('a success of %s is a success', async (_, update) => {
  expect(await failureOf(update)).toBeUndefined();
});

it.each<[string, () => unknown, string]>([
  ['spawnSync', () => spawnSync(...sh(fails)), withCode],
  ['spawnSync, killed', () => spawnSync(...sh(dies)), withSignal],
  ['spawnSync, missing', () => spawnSync('/no/program'), 'spawnSync /no/program ENOENT'],
  ['spawn, not awaited', () => spawn('true'), withoutCode],
  ['execFile, not awaited', () => execFile('true'), withoutCode],
  ['a process that has ended', () => endedProcess(fails), withCode],
  ['a process that was killed', () => endedProcess(dies), withSignal],
  ['the event close', () => once(spawn(...sh(fails)), 'close'), withCode],
  ['the event close, killed', () => once(spawn(...sh(dies)), 'close'), withSignal],
  ['execa', () => execa(...sh(fails), { reject: false }), 'sh failed with exit code 3'],
  ['execa, thrown', () => execaSync(...sh(fails)), 'sh failed with exit code 3'],
  ['a list of execa, not awaited', () => [execa('true')], 'the result has a promise; await it'],
  ['zx', () => zx`sh -c ${fails}`, withCode],
  ['zx, killed', () => zx`kill $$`, withSignal],
  ['zx, thrown', () => $({ quiet: true })`sh -c ${fails}`, withCode],
  ['node-ssh', () => ssh.execCommand('3'), withCode],
  ['node-ssh, killed', () => ssh.execCommand('kill'), withSignal],
  ['node-ssh, cut off', () => ssh.execCommand('reboot'), withoutCode],
  ['tinyexec', () => x(...sh(fails)), withCode],
  ['tinyexec, killed', () => x(...sh(dies)), withoutCode],
  ['tinyexec, synchronous', () => xSync(...sh(fails)), withCode],
  ['tinyexec, thrown', () => x(...sh(fails), { throwOnError: true }), withCode],
  ['shelljs', () => shelljs.exec(fails, { silent: true }), withCode],
  ['shelljs, not awaited', () => shelljs.exec('true', { async: true }), withoutCode],
  ['a list with one', () => Promise.all([x('true'), x(...sh(fails))]), withCode],
])('a failure of %s fails, without its arguments and output', async (_, update, message) => {
  expect(await failureOf(update)).toEqual([message, message]);
});
