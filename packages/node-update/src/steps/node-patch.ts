import { marks, type Node, type OperatingSystemConfig } from '@gardener-inplace/api';
import type { StagingReport } from '@gardener-inplace/node-state/agent';
import { changedNotes, notesPatch, withNotes } from '../notes.js';
import { findKubernetesVersion, buildRoleLabels } from '../plan/gardener-agent.js';

/** What the orchestrator and gardenlet wait for: the checksum, and the version of the kubelet. */
export function withApplied(body: object, checksum: string, config: OperatingSystemConfig): object {
  const kubernetesVersion = findKubernetesVersion(config);
  const labels = {
    ...(kubernetesVersion && { [marks.kubernetesVersion]: kubernetesVersion }),
    ...buildRoleLabels(config),
  };
  return withNotes(
    body,
    { [marks.appliedChecksum]: checksum, [marks.updatingOsVersion]: null, [marks.heldBack]: null },
    labels,
  );
}

/** Nothing is held back any more: it is being done. */
export const withoutHeldBack = (body: object, node: Node): object =>
  withNotes(body, { ...changedNotes(node, {}), [marks.heldBack]: null });

/**
 * Shows what waits, for what, and how far it is staged; undefined when the node says so already.
 */
export const heldBackPatch = (
  node: Node,
  why: string | undefined,
  staging?: StagingReport,
): object | undefined => notesPatch(node, changedNotes(node, { [marks.heldBack]: why }, staging));
