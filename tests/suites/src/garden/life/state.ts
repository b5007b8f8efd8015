import { isDeepStrictEqual } from 'node:util';
import { technicalID } from '@gardener-inplace-tests/cluster';
import { type Machine, marks, type Node, resources, type Shoot } from '@gardener-inplace/api';
import { unless } from '../../checks/eventually.js';
import { leftOn } from '../../interop/scenes/rest.js';
import type { Wishes } from './manifest.js';
import type { Stage } from './stage.js';

/** What Gardener reports in the Shoot. */
export interface Report {
  /** `Error` is for a failed machine. */
  readonly state: 'Succeeded' | 'Error';
  readonly isHibernated: boolean;
  /** Pools that are locked. */
  readonly pending: readonly string[];
  /** The annotation `gardener.cloud/operation`. */
  readonly operation?: string;
}

export function reportProblems(shoot: Shoot | undefined, wanted: Report): readonly string[] {
  if (shoot === undefined) return ['the Shoot is gone'];
  const { metadata, status } = shoot;
  if (status?.observedGeneration !== metadata?.generation) {
    return ['gardenlet has not begun with this generation'];
  }
  const { autoInPlaceUpdate = [], manualInPlaceUpdate = [] } =
    status?.inPlaceUpdates?.pendingWorkerUpdates ?? {};
  const operation = metadata?.annotations?.['gardener.cloud/operation'];
  const actual = {
    state: status?.lastOperation?.state,
    isHibernated: status?.hibernated === true,
    pending: [...autoInPlaceUpdate, ...manualInPlaceUpdate].toSorted(),
    ...(operation !== undefined && { operation }),
  };
  const errors = JSON.stringify(status?.lastErrors ?? []);
  // A conflict between Gardener's own controllers is an error too, until the next attempt.
  const hasCause = wanted.state !== 'Error' || errors.includes('machine(s) failed');
  return unless(
    isDeepStrictEqual(actual, wanted) && hasCause,
    `Gardener reports ${JSON.stringify(actual)} with the errors ${errors}`,
  );
}

export const nodesOf = async ({ landscape }: Stage, pool?: string): Promise<readonly Node[]> => {
  const selection = pool === undefined ? {} : { labelSelector: `${marks.pool}=${pool}` };
  return (await landscape.clusters.target.client.list<Node>(resources.nodes, selection)).items;
};

const describe = ({ metadata, status }: Node): string =>
  [
    metadata?.labels?.[marks.pool],
    metadata?.labels?.[marks.zone],
    status?.nodeInfo?.osImage,
    status?.nodeInfo?.kubeletVersion,
  ].join(' ');

/** Gardener deals a pool's machines to its zones in turn. */
const wantedNodes = ({ pools }: Wishes): readonly string[] =>
  Object.entries(pools).flatMap(([name, { size, zones, image, kubernetes }]) =>
    Array.from(
      { length: size },
      (_, index) => `${name} ${zones[index % zones.length]} Garden Linux ${image} v${kubernetes}`,
    ),
  );

const differences = (
  subject: string,
  actual: readonly string[],
  wanted: readonly string[],
): readonly string[] =>
  unless(
    isDeepStrictEqual(actual.toSorted(), wanted.toSorted()),
    `${subject}: [${actual.join(', ')}] instead of [${wanted.join(', ')}]`,
  );

/** The data centre and the seed must have exactly these machines. */
async function machineProblems(
  { landscape }: Stage,
  names: readonly string[],
): Promise<readonly string[]> {
  const { items } = await landscape.clusters.control.client.list<Machine>(resources.machines, {
    namespace: technicalID,
  });
  const machines = items.map(
    ({ metadata, status }) => `${metadata?.name} ${status?.currentStatus?.phase}`,
  );
  const running = names.map((name) => `${name} Running`);
  return [
    ...differences('machines that run', landscape.runningMachines(), names),
    ...differences('Machines', machines, running),
  ];
}

/** How the nodes and machines differ from a cluster at rest that fulfils the wishes. */
export async function restProblems(stage: Stage, wishes: Wishes): Promise<readonly string[]> {
  if (wishes.isHibernated === true) {
    return [
      ...(await machineProblems(stage, [])),
      ...unless(!stage.pods.runsMachineController(), 'the machine controller still runs'),
      ...unless(!stage.pods.runsAPIServer(), "the Shoot's API server still runs"),
    ];
  }
  const nodes = await nodesOf(stage);
  const names = nodes.map(({ metadata }) => metadata?.name ?? '');
  return [
    ...differences('nodes', nodes.map(describe), wantedNodes(wishes)),
    ...nodes.flatMap((node) => leftOn(node).map((mark) => `${node.metadata?.name} ${mark}`)),
    ...(await machineProblems(stage, names)),
  ];
}

/** What is left of a deleted Shoot. */
export async function leftovers(stage: Stage): Promise<readonly string[]> {
  const kinds = [
    resources.workers,
    resources.machineDeployments,
    resources.machineSets,
    resources.machineClasses,
  ];
  const lists = await Promise.all(
    kinds.map((kind) => stage.landscape.clusters.control.client.list(kind)),
  );
  const objects = [...lists.flatMap(({ items }) => items), ...(await nodesOf(stage))];
  return [
    ...objects.map(({ kind, metadata }) => `${kind} ${metadata?.name} is left`),
    ...(await machineProblems(stage, [])),
  ];
}
