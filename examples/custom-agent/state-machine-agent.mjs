// Runs a controller and two agents in one process. The agents record their attempts.
import { setTimeout } from 'node:timers/promises';
import { runNodeRollout, sendWrites } from '@gardener-inplace/controller';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { mayStart } from '@gardener-inplace/node-state/agent';

const client = await createKubeClient({ userAgent: 'agent/1.0.0' });
const nodes = { group: '', version: 'v1', plural: 'nodes', kind: 'Node', namespaced: false };
const installed = [];
const install = async (name, target) => installed.push(`${target} on ${name}`);

/** Resolves to false if the node's phase no longer allows the event. */
async function send(name, event, message) {
  for (; ; await setTimeout(200)) {
    const node = await client.get(nodes, { name }).catch(() => undefined);
    const next = node && transitionNode(node, event, { now: new Date(), message });
    if (next && (!next.ok || (await sendWrites(next.patches, client)).applied)) return next.ok;
  }
}

async function agent(name) {
  await send(name, 'attempt-started'); // allowed only on a drained node
  const node = await client.get(nodes, { name });
  const { phase, marks } = decodeNode(node); // also Updating after a reboot or a crash: go on then
  if (phase !== 'Updating' || !mayStart(node)) return;
  const failure = await install(name, marks.attempt.target).then(() => undefined, String);
  await send(name, failure ? 'update-failed' : 'update-succeeded', failure);
}

const rollout = runNodeRollout({
  client,
  labels: { pool: 'metal' },
  lease: { namespace: 'kube-system', name: 'firmware' },
  target: 'v3',
  isFinal: (plan) => plan.isComplete,
});
let isRolling = true;
void rollout.finally(() => {
  isRolling = false;
});
while (isRolling) await Promise.all([agent('metal-1'), agent('metal-2'), setTimeout(200)]);
console.log(installed);
await client.close();
