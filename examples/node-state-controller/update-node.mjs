// Updates one node with `node-state` and client-node. It is both the controller and the agent.
import { setTimeout } from 'node:timers/promises';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import {
  ApiException,
  CoreV1Api,
  KubeConfig,
  PatchStrategy,
  setHeaderOptions,
} from '@kubernetes/client-node';

/** @import { NodeEvent } from '@gardener-inplace/node-state' */
/** @import { V1Node, V1Pod } from '@kubernetes/client-node' */

const config = new KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(CoreV1Api);
const contentTypes = {
  merge: PatchStrategy.MergePatch,
  strategic: PatchStrategy.StrategicMergePatch,
};

/**
 * An eviction fails with 404 if the pod is gone, and with 429 if its PodDisruptionBudget refuses.
 *
 * @param {unknown} error
 */
function ignoreGoneOrRefused(error) {
  if (!(error instanceof ApiException && [404, 429].includes(error.code))) throw error;
}

/**
 * The next round repeats a request that met a conflict or an outage.
 * Other errors end the update.
 *
 * @param {unknown} error
 * @returns {undefined}
 */
function tryAgain(error) {
  // client-node 1 throws a FetchError, and version 2 a TypeError caused by the network's error.
  const isOffline = error instanceof Error && (error.name === 'FetchError' || 'cause' in error);
  const mayPass =
    error instanceof ApiException &&
    (error.code === 409 || error.code === 429 || error.code >= 500);
  if (!isOffline && !mayPass) throw error;
  if (isOffline) console.warn(error.message);
}

/**
 * Rejects with the code 409 if the node has changed since it was read.
 *
 * @param {V1Node} node
 * @param {NodeEvent} event
 * @param {string} target
 * @param {string} [message]
 */
async function send(node, event, target, message) {
  const next = transitionNode(node, event, { now: new Date(), target, message });
  if (!next.ok) throw new Error(`${next.error.detail}; ${next.error.help}`);
  for (const { object, type, subresource, body } of next.patches) {
    const { name } = object;
    const options = setHeaderOptions('Content-Type', contentTypes[type]);
    if (subresource === 'status') await core.patchNodeStatus({ name, body }, options);
    else await core.patchNode({ name, body }, options);
  }
}

/** @param {V1Pod} pod */
function mustLeave({ metadata, status }) {
  const isDaemon = metadata?.ownerReferences?.some(({ kind }) => kind === 'DaemonSet');
  const isStatic = metadata?.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  return !isDaemon && !isStatic && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';
}

/**
 * Evicts the node's pods, and resolves to true only if there were none left.
 *
 * @param {string} nodeName
 */
async function drain(nodeName) {
  const { items } = await core.listPodForAllNamespaces({
    fieldSelector: `spec.nodeName=${nodeName}`,
  });
  const pods = items.filter(mustLeave);
  for (const { metadata: { name = '', namespace = '' } = {} } of pods) {
    const body = { metadata: { name, namespace } };
    const eviction = core.createNamespacedPodEviction({ name, namespace, body });
    await eviction.catch(ignoreGoneOrRefused);
  }
  return pods.length === 0;
}

/** @param {V1Node} node */
const isHealthy = ({ status }) =>
  status?.conditions?.some(
    (condition) => condition.type === 'Ready' && condition.status === 'True',
  );

/**
 * Updates the node, and resolves when it is back in service.
 *
 * @param {string} name
 * @param {string} wanted the target
 * @param {(target: string) => Promise<void>} install changes the machine, and throws to fail
 */
export async function updateNode(name, wanted, install) {
  /** @type {Promise<string | undefined> | undefined} */
  let outcome;
  for (; ; await setTimeout(500)) {
    const node = await core.readNode({ name }).catch(tryAgain);
    if (node === undefined) continue;
    const { phase, marks } = decodeNode(node);
    const target = marks.claim?.target ?? wanted; // an update that has begun is finished first
    /** @type {(event: NodeEvent, message?: string) => Promise<void>} */
    const tell = (event, message) => send(node, event, target, message).catch(tryAgain);
    if (phase !== 'Updating') outcome = undefined;
    switch (phase) {
      case 'Idle':
        // `lastUpdate` starts with the target of the last update that `move-seen` has ended.
        if (marks.lastUpdate?.startsWith(`${wanted}@`)) return;
        await tell('template-changed');
        break;
      case 'Candidate':
      case 'Selected': // a user has chosen the node by hand
        await tell('slot-granted');
        break;
      case 'Draining':
        // If someone has uncordoned the node, this cordons it again.
        if (!marks.cordoned) await tell('taken-over');
        else if (await drain(name).catch(tryAgain)) await tell('drained');
        break;
      case 'Ready':
      case 'Updating':
        if (!marks.cordoned && outcome === undefined) {
          await tell('update-failed', 'someone has uncordoned it');
        } else if (phase === 'Ready') {
          await tell('attempt-started');
        } else {
          // Do the work once, and repeat only the report.
          outcome ??= install(target).then(() => undefined, String);
          const failure = await outcome;
          await tell(failure === undefined ? 'update-succeeded' : 'update-failed', failure);
        }
        break;
      case 'Succeeded': {
        const { ok } = transitionNode(node, 'move-seen', { now: new Date() });
        if (!ok) await tell('result-rejected'); // the success was for an earlier target
        else if (isHealthy(node)) await tell('move-seen');
        break;
      }
      case 'Failed':
        if (!marks.ready) throw new Error(`the update of ${name} failed: ${marks.failureMessage}`);
        await tell('acknowledged'); // takes back the permission that drained gave
    }
  }
}
