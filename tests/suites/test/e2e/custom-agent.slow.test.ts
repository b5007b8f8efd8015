import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Node, resources } from '@gardener-inplace/api';
import { decodeNode, type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { agentExampleFile } from '../../src/e2e/shell-agent.js';

/**
 * A reboot kills its command, and then the agent. The version `broken` does not boot, and `missing`
 * cannot be installed.
 */
const osTool = `#!/bin/sh
case $1 in
  version) cat running ;;
  boot-id) grep -c reboot calls || true ;;
  install) echo install >>calls; echo "$2" >installed; [ "$2" != missing ] ;;
  reboot) [ -e stopping ] || { touch stopping; kill $$; }
    echo reboot >>calls; grep -q broken installed || cp installed running; kill -9 $PPID ;;
esac`;

let cluster: TestCluster;
let folder: string;

const node = (): Node => cluster.store.get(resources.nodes, { name: 'a' }) as Node;
const calls = (): string =>
  readFileSync(join(folder, 'calls'), 'utf8').trim().replaceAll('\n', ' ');
const hasResult = (): boolean => decodeNode(node()).marks.results.length > 0;

beforeEach(async () => {
  cluster = await startTestCluster();
  cluster.store.put(resources.nodes, { metadata: { name: 'a' } });
  folder = mkdtempSync(join(tmpdir(), 'custom-agent-'));
  for (const [name, text] of Object.entries({
    'os-tool': osTool,
    running: 'v1',
    calls: '',
    token: 'token',
  })) {
    writeFileSync(join(folder, name), text, { mode: 0o700 });
  }
});

afterEach(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

function order(
  target: string,
  events: readonly NodeEvent[] = ['template-changed', 'slot-granted', 'drained'],
): void {
  for (const event of events) {
    const next = transitionNode(node(), event, { now: new Date(), target, vocabulary: 'gep' });
    if (!next.ok) throw new Error(next.error.detail);
    cluster.store.put(resources.nodes, next.node);
  }
}

/**
 * Starts the agent, and again after each reboot, until the condition holds at one of its requests.
 */
async function runUntil(isOver: () => boolean): Promise<void> {
  const args = [
    agentExampleFile('dist/main.js'),
    `${cluster.url}/api/v1/nodes/a`,
    'token',
    'journal',
    './os-tool',
  ];
  for (let boots = 0; boots < 3 && !isOver(); boots += 1) {
    const agent = spawn(process.execPath, args, {
      cwd: folder,
      env: { ...process.env, PAUSE_MILLISECONDS: '10' },
      stdio: 'ignore',
    });
    cluster.onRequest(() => {
      if (isOver()) agent.kill('SIGKILL');
    });
    await once(agent, 'close');
  }
}

it('updates its node through a reboot, although answers get lost', async () => {
  cluster.faults.add({
    match: { verb: 'patch' },
    effect: { type: 'error', code: 500, afterWrite: true },
  });
  order('v2');
  await runUntil(hasResult);
  expect([decodeNode(node()).phase, calls()]).toEqual(['Succeeded', 'install reboot']);
});

it.each([
  ['broken', 'booted v1 instead of broken', 'install reboot'],
  ['missing', 'os-tool failed', 'install'],
])(
  'reports that the version %s has failed, and then takes a fix',
  async (target, message, done) => {
    order(target);
    await runUntil(hasResult);
    expect([decodeNode(node()).marks.failureMessage, calls()]).toEqual([
      expect.stringContaining(message),
      done,
    ]);
    order('v3', ['retargeted', 'drained']);
    await runUntil(hasResult);
    expect([decodeNode(node()).phase, calls()]).toEqual(['Succeeded', `${done} install reboot`]);
  },
);

it('leaves a node alone that was uncordoned after its drain', async () => {
  order('v2');
  cluster.store.put(resources.nodes, { ...node(), spec: {} });
  let requests = 0;
  cluster.onRequest(() => {
    requests += 1;
  });
  await runUntil(() => requests >= 10);
  expect([decodeNode(node()).phase, calls(), requests >= 10]).toEqual(['Ready', '', true]);
});
