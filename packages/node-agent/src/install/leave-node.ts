// Removes the agent's annotations from its Node when the agent is uninstalled.
import { marks } from '@gardener-inplace/api';
import { suffixedKeys } from '@gardener-inplace/node-state/internal';
import { messageOf } from '@gardener-inplace/node-update/internal';
import { createNodeApi } from '../adapters/kube-node-api.js';
import { programName } from '../adapters/kubeconfig-access.js';
import { systemClock } from '../adapters/system-clock.js';
import type { AgentConfig } from '../config/agent-config.js';
import { withExistingKubeconfig } from '../config/kubelet-kubeconfig.js';
import { isFoundByLabel, openClient } from '../config/ports-from-config.js';

const deadlineMilliseconds = 15_000;

/** The annotations that would go stale without the agent. */
const agentAnnotations = [
  marks.agentProblems,
  marks.heldBack,
  marks.staging,
  marks.stagingRequest,
  marks.hostReport,
];

/**
 * Removes the annotations that only this agent keeps current. Uninstalling must work without the
 * API server, so a failure resolves to a warning for the user. Success resolves to undefined.
 */
export async function leaveNode(config: AgentConfig | undefined): Promise<string | undefined> {
  try {
    await removeAnnotations(config);
    return undefined;
  } catch (error) {
    const removals = agentAnnotations.map((key) => `${key}-`).join(' ');
    return (
      `The agent's annotations may still be on the Node: ${messageOf(error)}\n` +
      `  help: kubectl annotate node NAME ${removals}\n` +
      `  help: unless its last update has failed, also run kubectl annotate node NAME ${marks.attempt}-`
    );
  }
}

async function removeAnnotations(config: AgentConfig | undefined): Promise<void> {
  if (config === undefined) throw new Error('its config cannot be read');

  const nodeName = config.nodeName;
  const findByHostName = isFoundByLabel(config);
  const client = await openClient((await withExistingKubeconfig(config)) ?? config, {
    userAgent: programName,
    fieldManager: programName,
  });
  try {
    const api = createNodeApi(client, {
      nodeName,
      findByHostName,
      clock: systemClock,
      signal: AbortSignal.timeout(deadlineMilliseconds),
    });
    const node = (await api.getNode()) ?? {};
    const { labels, annotations } = node.metadata ?? {};

    // The annotation of a failed attempt stays, because it tells the controller that the node may
    // be half updated.
    const hasFailed =
      labels?.[marks.updateResult] === 'failed' || labels?.[marks.updateFailed] !== undefined;
    const keys = [
      ...agentAnnotations,
      ...suffixedKeys(node),
      ...(hasFailed ? [] : [marks.attempt]),
    ];

    if (keys.some((key) => annotations?.[key] !== undefined)) {
      await api.patchNode({
        metadata: { annotations: Object.fromEntries(keys.map((key) => [key, null])) },
      });
    }
  } finally {
    await client.close();
  }
}
