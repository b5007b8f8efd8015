import { type InPlacePool, marks, type Node, parseVersion } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { preflight } from '@gardener-inplace/declared-features';
import { assignmentOf, type InPlacePoolSnapshot, type PoolPolicy } from '@gardener-inplace/state-machine';
import { reviewInPlacePool } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import type { ClusterObjects, LoadedPools, PlainPool } from './find-pool.js';

/** What the controller would plan with. A policy that is not empty replaces the pool's own. */
export function snapshotOf({ pool: stored }: PlainPool, objects: ClusterObjects, policy: PoolPolicy = {}) {
  const { inPlacePools = [], nodes, pods = [], budgets = [], volumes, replicas, serverVersion } = objects;
  const pool = Object.keys(policy).length === 0 ? stored : { ...stored, spec: { ...stored.spec, policy: { ...policy } } };
  const pools = inPlacePools.map((each) => (each === stored ? pool : each));
  const review = reviewInPlacePool(pool, { pools, nodes, serverVersion });
  const errors = review.errors.length > 0 || pool !== stored ? review.errors : policyErrorsInStatus(pool);
  return { pool, pools, nodes, pods, budgets, volumes, replicas, review: { ...review, errors } } satisfies InPlacePoolSnapshot;
}

/** Only the controller knows its namespace, and so which Secrets a policy may name. */
function policyErrorsInStatus(pool: InPlacePool): InPlacePoolSnapshot['review']['errors'] {
  const found = pool.status?.conditions?.find(({ type, reason }) => type === 'Blocked' && reason === 'PoolInvalid');
  const [, field, detail] = /^(spec\.policy\S*): (.+); [^;]+$/.exec(found?.message ?? '') ?? [];
  return field === undefined || detail === undefined || whyUnseen(pool) !== undefined ? [] : [{ field, detail }];
}

/** The nodes that obey the pool. One that another pool selects too obeys neither. */
export const nodesOf = ({ pool }: PlainPool, { nodes, inPlacePools = [] }: ClusterObjects): readonly Node[] =>
  nodes.filter((node) => assignmentOf(node, inPlacePools).pool === pool);

export const isAuto = ({ spec }: InPlacePool): boolean => spec.orchestrationType !== 'Manual';

/** Whether an agent that obeys InPlacePools has reported on the node. That shows even where the pools cannot be read. */
export const obeysInPlacePools = ({ metadata }: Node): boolean =>
  metadata?.annotations?.[marks.hostReport] !== undefined && metadata.labels?.[marks.pool] === undefined;

/** Why the pool's status cannot be trusted, if that is so. */
export function whyUnseen({ metadata, status }: InPlacePool): string | undefined {
  if (status?.observedGeneration === undefined) return 'no controller has seen this pool';
  return status.observedGeneration < (metadata?.generation ?? 0) ? 'no controller has seen the last change of this pool' : undefined;
}

export const checkController = 'check that gardener-inplace-controller is running with inPlacePools: true';

/** For commands that look ahead: whether a controller is at work, what the rules warn of, and which pods the new kubelets would affect. */
export function tellOfPool({ stderr }: Call, snapshot: ReturnType<typeof snapshotOf>): void {
  const { pool, review } = snapshot;
  const unseen = whyUnseen(pool);
  if (unseen !== undefined) writeLine(stderr, `note: pool ${nameOf(pool)}: ${unseen}; ${checkController}`);
  const refused = review.versionErrors.map(({ field, detail }) => `${field}: ${detail}`);
  for (const warning of [...refused, ...review.warnings, ...lostFeatures(snapshot)])
    writeLine(stderr, `warning: pool ${nameOf(pool)}: ${warning}`);
}

/** Names the pods that need a declared feature which the pool's new kubelets lack. */
export function lostFeatures({
  pool,
  pools,
  nodes,
  pods,
}: Pick<ReturnType<typeof snapshotOf>, 'pool' | 'pools' | 'nodes' | 'pods'>): readonly string[] {
  const { kubernetesVersion: kubeletVersion = '' } = pool.spec;
  if (!parseVersion(kubeletVersion).ok) return [];
  const members = nodes.filter((node) => assignmentOf(node, pools).pool === pool).map(nameOf);
  const { refused, ignored, stranded } = preflight({ nodes, pods, change: { nodes: members, kubeletVersion } });
  const names = [...new Set([...refused, ...ignored, ...stranded].map(({ namespace, name }) => `${namespace}/${name}`))];
  const help = `see kubectl inplace features --kubelet-version ${kubeletVersion}`;
  return names.length === 0 ? [] : [`kubelet ${kubeletVersion} lacks declared features that ${listed(names, 20)} would need; ${help}`];
}

/** Names the pools if several select the node. */
export function overlapOf({ objects: { nodes, inPlacePools = [] } }: LoadedPools, name: string): string | undefined {
  const node = nodes.find((each) => nameOf(each) === name);
  const selectedBy = node === undefined ? [] : assignmentOf(node, inPlacePools).selectedBy;
  return selectedBy.length > 1 ? `the pools ${listed(selectedBy)} select the node, so none of them updates it` : undefined;
}
