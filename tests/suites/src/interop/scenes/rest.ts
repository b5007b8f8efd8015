import type { Check } from '../../checks/check.js';
import { eventually, type Finding } from '../../checks/eventually.js';
import { type Machine, marks, type Node, resources, type Secret } from '@gardener-inplace/api';
import type { Clusters } from '../landscape/clusters.js';
import { look } from '../landscape/look.js';

const taints: readonly string[] = [marks.criticalComponentsTaint, marks.preferNoSchedule];
const results: readonly string[] = [
  marks.candidate,
  marks.selected,
  marks.updateResult,
  marks.updateFailed,
  marks.updateSuccessful,
];

/** What is left on a node that nothing should be under way on, in words. */
export function leftOn({ metadata, spec, status }: Node): readonly string[] {
  const condition =
    status?.conditions?.find(({ type }) => type === marks.inPlaceCondition)?.reason ??
    'UpdateSuccessful';
  return [
    ...(spec?.unschedulable === true ? ['is cordoned'] : []),
    ...results
      .filter((mark) => metadata?.labels?.[mark] !== undefined)
      .map((mark) => `bears ${mark}=${metadata?.labels?.[mark]}`),
    ...(spec?.taints ?? [])
      .filter(({ key }) => taints.includes(key))
      .map(({ key }) => `is tainted ${key}`),
    ...(condition === 'UpdateSuccessful' ? [] : [`its condition is ${condition}`]),
  ];
}

/** Whether the node's agent has applied what its pool's Secret holds. */
export const isApplied = ({ metadata }: Node, secrets: readonly Secret[]): boolean => {
  const name = metadata?.labels?.[marks.nodeAgentSecretName];
  const wanted = secrets.find((secret) => secret.metadata?.name === name)?.metadata?.annotations?.[
    marks.secretChecksum
  ];
  return wanted !== undefined && metadata?.annotations?.[marks.appliedChecksum] === wanted;
};

/** Which of these pools' nodes are not at rest with what is wanted now, and why. */
export async function unfinished(clusters: Clusters, pools: readonly string[]): Promise<Finding> {
  const [world, { items: secrets }] = await Promise.all([
    look(clusters),
    clusters.target.client.list<Secret>(resources.secrets, { namespace: 'kube-system' }),
  ]);
  const nodes = pools.flatMap((pool) => world.nodes(pool));
  const machineOf = ({ metadata }: Node): Machine | undefined =>
    world
      .machines()
      .find((machine) => machine.metadata?.name === metadata?.labels?.[marks.nodeMachineName]);
  const problems = nodes.flatMap((node) => {
    const machine = machineOf(node);
    const phase = machine?.status?.currentStatus?.phase;
    return [
      ...(isApplied(node, secrets) ? [] : ['has not applied its config']),
      ...(phase === 'Running' ? [] : [`its machine is ${phase ?? 'gone'}`]),
      ...leftOn(node),
    ].map((problem) => `${node.metadata?.name} ${problem}`);
  });
  const behind = pools.flatMap((pool) => {
    const { updated, budget } = world.report(pool);
    return updated === budget.replicas
      ? []
      : [`${pool}: ${updated} of ${budget.replicas} machines belong to the new set`];
  });
  return { figures: `${nodes.length} nodes`, problems: [...problems, ...behind] };
}

export const restCheck = (
  title: string,
  clusters: Clusters,
  pools: readonly string[],
  limitSeconds: number,
): Promise<Check> => eventually(title, () => unfinished(clusters, pools), limitSeconds);
