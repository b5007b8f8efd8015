import { judgeInPlacePool } from '@gardener-inplace/admission-handlers';
import { type InPlacePool, isRecord, type Node, type Pod } from '@gardener-inplace/api';
import { checkPolicy } from '@gardener-inplace/rollout';
import type { FileObject } from '../files/read-objects.js';
import type { Commands } from '../output/advised-commands.js';
import { lostFeatures } from '../pools/in-place-facts.js';
import { unmatchedAmong } from '../pools/workload-namespaces.js';
import type { Checked } from './check-object.js';

type Plain = FileObject['value'];

/** What the files of `validate` show of a cluster. */
interface PoolSurroundings {
  readonly pools: readonly InPlacePool[];
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  /** Of all pods in the files, including those that are not in `pods`. */
  readonly podNamespaces: readonly string[];
  /** What was left out, and so is not checked. */
  readonly gap: string | undefined;
}

const withoutNodes =
  'the files have no nodes, so the version is not compared with theirs; add `kubectl get nodes,pods -A -o json` with a later -f';
const withoutPods =
  'pods that come before the pool are not checked for lost features; name the file of the pool first';
const withoutNamespace = "not checked: whether its Secrets are in the controller's namespace";

/** Checks a pool. `old` is the stored one. */
export type PoolCheck = (object: Plain, old: Plain | undefined) => Checked;

export function poolCheckAmong(
  objects: readonly Plain[],
  hasLostPods: boolean,
  podNamespaces: readonly string[],
  commands: Commands,
): PoolCheck {
  const ofKind = <T>(kind: string) =>
    objects.filter((each) => each['kind'] === kind) as readonly T[];
  const nodes = ofKind<Node>('Node');
  const podGap = hasLostPods ? withoutPods : undefined;
  const gap = nodes.length === 0 ? withoutNodes : podGap;
  const surroundings = {
    pools: ofKind<InPlacePool>('InPlacePool'),
    nodes,
    pods: ofKind<Pod>('Pod'),
    podNamespaces,
    gap,
  };
  return (object, old) => checkPool(object, old, surroundings, commands);
}

function checkPool(
  object: Plain,
  old: Plain | undefined,
  surroundings: PoolSurroundings,
  commands: Commands,
): Checked {
  const { pools, nodes, pods, podNamespaces, gap } = surroundings;
  const pool = object as unknown as InPlacePool;
  const { errors, newErrors, warnings } = judgeInPlacePool(pool, {
    pools,
    nodes,
    old: old as InPlacePool | undefined,
  });
  const note =
    newErrors.length === 0
      ? 'the change adds no error, but the pool stays invalid and is not rolled out'
      : undefined;
  if (errors.length > 0) return { depth: 'rules', errors: newErrors, warnings, note };
  const gaps = [pool.spec.kubernetesVersion && gap, namesSecret(pool) && withoutNamespace].filter(
    Boolean,
  );
  return {
    depth: 'rules',
    errors: newErrors,
    warnings: [
      ...warnings,
      ...unmatchedNamespaces(pool, podNamespaces),
      ...lostFeatures({ pool, pools: [pool], nodes, pods }, commands),
    ],
    note: gaps.join('; ') || undefined,
  };
}

function unmatchedNamespaces(
  { spec }: InPlacePool,
  podNamespaces: readonly string[],
): readonly string[] {
  const policy = checkPolicy(spec.policy ?? {});
  if (!policy.ok || podNamespaces.length === 0) return [];
  const unmatched = unmatchedAmong(policy.value.workloadNamespaces ?? [], podNamespaces);
  return unmatched.map(({ detail, help }) => `spec.policy: ${detail} in the files; ${help}`);
}

const namesSecret = ({ spec: { policy } }: InPlacePool): boolean =>
  [policy?.['checks'], policy?.['hooks']]
    .flat()
    .some((action) => isRecord(action) && Boolean(action['secret']));
