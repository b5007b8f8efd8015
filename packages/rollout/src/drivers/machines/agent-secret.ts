import { marks, type Node } from '@gardener-inplace/api';
import type { ObjectName } from '@gardener-inplace/node-state';
import { readableMetadata, readMarks } from '@gardener-inplace/node-state/internal';
import { type PoolSnapshot, readSnapshot, type SnapshotInput, sortedSnapshot } from './snapshot.js';
import { isGrowthOff, isSameTemplate } from './template.js';

/**
 * The Secret with the configuration of a pool's agents. Pass its annotation `checksum/data-script`
 * as the snapshot's `expected.checksum`. Undefined if neither the deployments nor the nodes name a
 * Secret.
 *
 * @example
 * const secret = agentSecretOf(snapshot);
 * // { namespace: 'kube-system', name: 'gardener-node-agent-workers' }
 */
export function agentSecretOf(pool: SnapshotInput): ObjectName | undefined {
  const { deployments, nodes } = sortedSnapshot(readWithoutMachines(pool));
  // The planner copies a node template without looking inside, so its metadata has not been checked
  // yet.
  const templates = deployments.map(({ spec }) =>
    readableMetadata(spec.template.spec.nodeTemplate),
  );
  const named = [...templates, ...nodes.map(({ metadata }) => metadata)].map(
    (metadata) => metadata?.labels?.[marks.nodeAgentSecretName],
  );
  const name = named.find((each) => each !== undefined);
  return name === undefined ? undefined : { namespace: 'kube-system', name };
}

/**
 * Whether the next plan may need `expected.checksum`: after a template change, and while nodes are
 * updated by an agent that does not record its attempts.
 */
export function needsChecksum(pool: SnapshotInput): boolean {
  const snapshot = readWithoutMachines(pool);
  return snapshot.nodes.some(needsChecksumToConfirm) || isTemplateNew(snapshot);
}

/** Machines and pods do not matter here, so callers may leave them out. */
const readWithoutMachines = (pool: SnapshotInput): PoolSnapshot =>
  readSnapshot(
    'nodes' in pool
      ? {
          deployments: pool.deployments,
          machineSets: pool.machineSets ?? [],
          machines: [],
          nodes: pool.nodes,
        }
      : pool,
  ).snapshot;

const isTemplateNew = ({ deployments, machineSets }: PoolSnapshot): boolean =>
  deployments.some((deployment) => {
    const { metadata, spec } = deployment;
    const sets = machineSets.filter((set) =>
      set.metadata?.ownerReferences?.some(({ uid }) => uid === metadata?.uid),
    );
    return !sets.some(
      (set) =>
        !isGrowthOff(set) &&
        set.spec.template !== undefined &&
        isSameTemplate(set.spec.template, spec.template),
    );
  });

function needsChecksumToConfirm(node: Node): boolean {
  const { claim, candidate, selected, attempt, results } = readMarks(node);
  const isTaken = claim !== undefined || (candidate && selected);
  const isFinishedByAnotherAgent = results.includes('successful') && attempt?.ended === undefined;
  return (
    isTaken &&
    (isFinishedByAnotherAgent ||
      !(attempt?.target !== undefined && attempt.target === claim?.target))
  );
}
