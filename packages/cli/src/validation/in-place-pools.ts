// Checks an InPlacePool for `kubectl inplace validate`, against the other pools, nodes and pods in
// the same files.
import { judgeInPlacePool } from '@gardener-inplace/admission-handlers';
import type { InPlacePool, Node, Pod } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { checkPolicy } from '@gardener-inplace/rollout';
import type { UncheckedObject } from '../files/kinds.js';
import type { Commands } from '../output/advised-commands.js';
import { lostFeatureWarnings } from '../pools/in-place-facts.js';
import { unmatchedNamespaceWarnings } from '../pools/workload-namespaces.js';
import type { ObjectCheck } from './check-object.js';

/** Checks a pool. `old` is the stored pool, if this is an update. */
export type PoolCheck = (object: UncheckedObject, old: UncheckedObject | undefined) => ObjectCheck;

interface ClusterInFiles {
  readonly pools: readonly InPlacePool[];
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  /** The namespaces of all pods in the files, including those that are not in `pods`. */
  readonly podNamespaces: readonly string[];
  /** Whether some pods are not in `pods`, because they came before the first pool. */
  readonly hasSkippedPods: boolean;
}

const noNodesNote =
  'the files have no nodes, so the version is not compared with theirs; add `kubectl get nodes,pods -A -o json` with a later -f';
const skippedPodsNote =
  'pods that come before the pool are not checked for lost features; name the file of the pool first';
const secretsNote = "not checked: whether its Secrets are in the controller's namespace";
const staysInvalidNote =
  'the change adds no error, but the pool stays invalid and is not rolled out';

/**
 * Returns a function that checks a pool against these objects.
 *
 * @param hasSkippedPods whether the files have pods that are not in `objects`
 * @param commands builds the commands that warnings suggest
 */
export function createPoolCheck(
  objects: readonly UncheckedObject[],
  hasSkippedPods: boolean,
  podNamespaces: readonly string[],
  commands: Commands,
): PoolCheck {
  const objectsOfKind = <T>(kind: string) =>
    objects.filter((object) => object['kind'] === kind) as readonly T[];
  const cluster: ClusterInFiles = {
    pools: objectsOfKind<InPlacePool>('InPlacePool'),
    nodes: objectsOfKind<Node>('Node'),
    pods: objectsOfKind<Pod>('Pod'),
    podNamespaces,
    hasSkippedPods,
  };
  return (object, old) => checkPool(object, old, cluster, commands);
}

function checkPool(
  object: UncheckedObject,
  old: UncheckedObject | undefined,
  cluster: ClusterInFiles,
  commands: Commands,
): ObjectCheck {
  const { pools, nodes, pods, podNamespaces } = cluster;
  const pool = object as unknown as InPlacePool;
  const { errors, newErrors, warnings } = judgeInPlacePool(pool, {
    pools,
    nodes,
    old: old as InPlacePool | undefined,
  });

  // Only the errors that a change adds are reported. The checks below need a valid pool.
  if (errors.length > 0) {
    const note = newErrors.length === 0 ? staysInvalidNote : undefined;
    return { depth: 'rules', errors: newErrors, warnings, note };
  }

  return {
    depth: 'rules',
    errors: newErrors,
    warnings: [
      ...warnings,
      ...namespaceWarningLines(pool, podNamespaces),
      ...lostFeatureWarnings({ pool, pools: [pool], nodes, pods }, commands),
    ],
    note: describeSkippedChecks(pool, cluster),
  };
}

/** Says what the files are not enough to check. Returns undefined if nothing was skipped. */
function describeSkippedChecks(pool: InPlacePool, cluster: ClusterInFiles): string | undefined {
  const notes: string[] = [];
  if (pool.spec.kubernetesVersion) {
    if (cluster.nodes.length === 0) notes.push(noNodesNote);
    else if (cluster.hasSkippedPods) notes.push(skippedPodsNote);
  }
  if (usesSecrets(pool)) notes.push(secretsNote);

  return notes.length === 0 ? undefined : notes.join('; ');
}

/** Warns of each entry of `workloadNamespaces` that matches no pod, if the files have pods. */
function namespaceWarningLines(
  { spec }: InPlacePool,
  podNamespaces: readonly string[],
): readonly string[] {
  const policy = checkPolicy(spec.policy ?? {});
  if (!policy.ok || podNamespaces.length === 0) return [];

  const unmatched = unmatchedNamespaceWarnings(
    policy.value.workloadNamespaces ?? [],
    podNamespaces,
  );
  return unmatched.map(({ detail, help }) => `spec.policy: ${detail} in the files; ${help}`);
}

function usesSecrets({ spec: { policy } }: InPlacePool): boolean {
  const checksAndHooks = [policy?.['checks'], policy?.['hooks']].flat();
  return checksAndHooks.some((action) => isRecord(action) && Boolean(action['secret']));
}
