import { marks, type Input, type Node } from '@gardener-inplace/api';
import { readMarks } from '../node/marks.js';
import { readableDeployment, readableMetadata, readableSet } from '../readable/objects.js';
import type { PoolSnapshot } from './snapshot.js';
import { isSameTemplate } from './template.js';
import { isGrowthOff } from './wanted.js';
import type { ObjectName } from './write.js';

/**
 * The Secret with the configuration that the agents of a pool follow; its annotation `checksum/data-script` is `expected.checksum` of the
 * snapshot. Undefined where neither the deployments nor the nodes name one.
 *
 * @example const secret = agentSecretOf(snapshot); // { namespace: 'kube-system', name: 'gardener-node-agent-workers' }
 */
export function agentSecretOf({ deployments, nodes }: Input<PoolSnapshot>): ObjectName | undefined {
  const templates = deployments.map(
    (deployment) => deployment?.spec?.template?.spec?.nodeTemplate as { readonly metadata?: object } | undefined,
  );
  const named = [...templates, ...nodes].map((object) => readableMetadata(object).labels?.[marks.nodeAgentSecretName]);
  const name = named.find((each) => each !== undefined);
  return name === undefined ? undefined : { namespace: 'kube-system', name };
}

/**
 * Whether a decision on the pool may depend on what its agents follow: when a template becomes the wanted one, which is noted, and while
 * nodes are being updated. An agent that recorded its attempt needs no witness.
 */
export const needsChecksum = (snapshot: Input<PoolSnapshot>): boolean => snapshot.nodes.some(isWitnessNeeded) || isTemplateNew(snapshot);

const isTemplateNew = ({ deployments, machineSets }: Input<PoolSnapshot>): boolean =>
  deployments.some((deployment) => {
    const { metadata, spec } = readableDeployment(deployment);
    const sets = (machineSets ?? [])
      .map(readableSet)
      .filter((set) => set.metadata?.ownerReferences?.some(({ uid }) => uid === metadata?.uid));
    return !sets.some((set) => !isGrowthOff(set) && set.spec.template !== undefined && isSameTemplate(set.spec.template, spec.template));
  });

function isWitnessNeeded(node: Input<Node>): boolean {
  const { claim, candidate, selected, attempt } = readMarks(node);
  const isTaken = claim !== undefined || (candidate && selected);
  return isTaken && !(attempt?.target !== undefined && attempt.target === claim?.target);
}
