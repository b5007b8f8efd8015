import { join } from 'node:path';
import {
  type CloudProfile,
  type Node,
  resources,
  type ResourceType,
  type Shoot,
} from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { ClusterProblem } from '../problem.js';
import { checkBudgets } from './expectations.js';
import { checkInventory } from './inventory.js';
import { checkPools } from './pools.js';
import { readObjects } from './read-objects.js';
import type { Manifests } from './contents.js';

/**
 * Reads and checks the files of a directory before anything is started.
 * @throws ClusterProblem with file, line and field
 */
export async function readManifests(directory: string): Promise<Manifests> {
  const [profileFile, shootFile, nodesFile, workloadsFile] = [
    'cloudprofile',
    'shoot',
    'nodes',
    'workloads',
  ].map((name) => join(directory, `${name}.yaml`)) as [string, string, string, string];
  const [profiles, shoots, nodes, workloads] = await Promise.all([
    readObjects(profileFile, ['CloudProfile']),
    readObjects(shootFile, ['Shoot']),
    readObjects(nodesFile, ['Node']),
    readObjects(workloadsFile, Object.keys(byKind)),
  ]);
  const manifests: Manifests = {
    cloudProfile: only(profiles, profileFile) as CloudProfile,
    shoot: only(shoots, shootFile) as unknown as Shoot,
    nodes: nodes as readonly Node[],
    workloads,
  };
  checkPools(manifests, shootFile);
  checkBudgets(manifests, shootFile);
  checkInventory(manifests, nodesFile);
  return manifests;
}

function only([object, ...more]: readonly KubeObject[], where: string): KubeObject {
  if (object !== undefined && more.length === 0) return object;
  throw new ClusterProblem('MANIFEST_INVALID', {
    where,
    detail: `holds ${more.length + 1} objects`,
    help: 'keep exactly one object in this file',
  });
}

const byKind: Readonly<Record<string, ResourceType>> = {
  Deployment: resources.deployments,
  DaemonSet: resources.daemonSets,
  PodDisruptionBudget: resources.podDisruptionBudgets,
};

export const resourceOf = ({ kind = '' }: KubeObject): ResourceType => byKind[kind]!;
