// Tells a caller which Secret holds the configuration of a pool's agents, and whether the next plan
// needs the checksum of that Secret.
import { type MachineDeployment, type MachineSet, marks, type Node } from '@gardener-inplace/api';
import type { ObjectName } from '@gardener-inplace/node-state';
import { readableMetadata, readMarks } from '@gardener-inplace/node-state/internal';
import { type PoolSnapshot, readSnapshot, type SnapshotInput, sortSnapshot } from './snapshot.js';
import { hasTemplateOf, isScaleUpDisabled } from './template.js';

/**
 * Returns the name of the Secret with the configuration of a pool's agents. Pass its annotation
 * `checksum/data-script` as the snapshot's `expected.checksum`. The result is undefined if neither
 * the deployments nor the nodes name a Secret.
 *
 * @example
 * const secret = agentSecretOf(snapshot);
 * // { namespace: 'kube-system', name: 'gardener-node-agent-workers' }
 */
export function agentSecretOf(pool: SnapshotInput): ObjectName | undefined {
  const { deployments, nodes } = sortSnapshot(readWithoutMachines(pool));

  // The planner copies a node template without looking inside, so its metadata is still unchecked.
  const templateMetadata = deployments.map(({ spec }) =>
    readableMetadata(spec.template.spec.nodeTemplate),
  );
  const nodeMetadata = nodes.map(({ metadata }) => metadata);

  const name = [...templateMetadata, ...nodeMetadata]
    .map((metadata) => metadata?.labels?.[marks.nodeAgentSecretName])
    .find((label) => label !== undefined);
  return name === undefined ? undefined : { namespace: 'kube-system', name };
}

/**
 * Whether the next plan may need `expected.checksum`: after a template change, and while nodes are
 * updated by an agent that does not record its attempts.
 */
export function needsChecksum(pool: SnapshotInput): boolean {
  const { deployments, machineSets, nodes } = readWithoutMachines(pool);
  if (nodes.some(needsChecksumToConfirm)) return true;
  return deployments.some((deployment) => hasNewTemplate(deployment, machineSets));
}

/**
 * Checks the deployments, sets and nodes of a pool. Machines and pods do not matter here, so
 * callers may leave them out.
 */
function readWithoutMachines(pool: SnapshotInput): PoolSnapshot {
  // The input is either the raw lists, or a `CheckedSnapshot`, which has its lists in `snapshot`.
  // `readSnapshot` returns a `CheckedSnapshot` as it is.
  const hasRawLists = 'nodes' in pool;
  if (!hasRawLists) return readSnapshot(pool).snapshot;

  const { deployments, nodes } = pool;
  const machineSets = pool.machineSets ?? [];
  return readSnapshot({ deployments, machineSets, machines: [], nodes }).snapshot;
}

/**
 * Whether a node is being updated, and only the checksum can confirm its success. Our agent records
 * each attempt to update on the Node, with its target. gardener-node-agent records none.
 */
function needsChecksumToConfirm(node: Node): boolean {
  const { claim, candidate, selected, attempt, results } = readMarks(node);
  const isSelected = claim !== undefined || (candidate && selected);
  if (!isSelected) return false;

  const hasAttemptForClaim = attempt?.target !== undefined && attempt.target === claim?.target;

  // Our agent reports a success and ends its attempt in one write. So if there is a success but the
  // attempt has not ended, another agent has replaced ours and finished the update.
  const isFinishedByAnotherAgent = results.includes('successful') && attempt?.ended === undefined;
  return !hasAttemptForClaim || isFinishedByAnotherAgent;
}

/** Whether the set for a deployment's template has yet to be created, or to be enabled again. */
function hasNewTemplate(deployment: MachineDeployment, allSets: readonly MachineSet[]): boolean {
  const sets = allSets.filter((set) =>
    set.metadata?.ownerReferences?.some(({ uid }) => uid === deployment.metadata?.uid),
  );
  return !sets.some((set) => !isScaleUpDisabled(set) && hasTemplateOf(deployment, set));
}
