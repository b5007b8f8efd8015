import type { InPlacePool, Node, Pod } from '@gardener-inplace/api';
import { checkPolicy } from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import { type FieldError, reviewInPlacePool } from '@gardener-inplace/validation';
import type { FileObject } from '../files/read-objects.js';
import { deletionWarnings } from '../files/read-policy.js';
import type { Commands } from '../output/advised-commands.js';
import { lostFeatures } from '../pools/in-place-facts.js';
import type { Checked } from './check-object.js';

type Plain = FileObject['value'];

/** What the files of `validate` show of a cluster. */
interface PoolSurroundings {
  readonly pools: readonly InPlacePool[];
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  /** What was left out, and so is not checked. */
  readonly gap: string | undefined;
}

const withoutNodes =
  'the files have no nodes, so the version is not compared with theirs; add `kubectl get nodes,pods -A -o json` with a later -f';
const withoutPods = 'pods that come before the pool are not checked for lost features; name the file of the pool first';

/** Checks a pool. `old` is the stored one, whose status says which version is pending. */
export type PoolCheck = (object: Plain, old: Plain | undefined) => Checked;

export function poolCheckAmong(objects: readonly Plain[], hasLostPods: boolean, commands: Commands): PoolCheck {
  const ofKind = <T>(kind: string) => objects.filter((each) => each['kind'] === kind) as readonly T[];
  const nodes = ofKind<Node>('Node');
  const gap = nodes.length === 0 ? withoutNodes : hasLostPods ? withoutPods : undefined;
  const surroundings = { pools: ofKind<InPlacePool>('InPlacePool'), nodes, pods: ofKind<Pod>('Pod'), gap };
  return (object, old) => checkPool(object, old, surroundings, commands);
}

function checkPool(object: Plain, old: Plain | undefined, { pools, nodes, pods, gap }: PoolSurroundings, commands: Commands): Checked {
  const pool = { ...object, ...(old?.['status'] !== undefined && { status: old['status'] }) } as unknown as InPlacePool;
  const { errors, versionErrors, warnings } = reviewInPlacePool(pool, { pools, nodes });
  if (errors.length > 0) return { depth: 'rules', errors };
  const policy = checkPolicy(pool.spec.policy ?? {});
  const ofPolicy = (policy.ok ? [] : policy.errors).map(({ code, field, detail }): FieldError => ({
    rule: code,
    type: 'Invalid',
    field: `spec.policy.${field}`,
    value: undefined,
    detail,
    params: {},
  }));
  const skipped = policy.ok && pool.spec.orchestrationType === 'Manual' ? policyWarnings(policy.value, 'by-hand') : [];
  return {
    depth: 'rules',
    errors: [...versionErrors, ...ofPolicy],
    warnings: [
      ...warnings,
      ...skipped.map(({ detail, help }) => `spec.policy: ${detail}; ${help}`),
      ...(policy.ok ? [...deletionWarnings(policy.value), ...bareSelector(policy.value.drainPodSelector)] : []).map(
        (warning) => `spec.policy: ${warning}`,
      ),
      ...lostFeatures({ pool, pools: [pool], nodes, pods }, commands),
    ],
    note: pool.spec.kubernetesVersion === undefined ? undefined : gap,
  };
}

/** A single word is more often a slip than the key of a label. */
const bareSelector = (text = 'none'): readonly string[] =>
  text !== 'none' && /^[\w-]+$/.test(text)
    ? [`drainPodSelector drains only pods that have a label named ${text}; all others stay (to drain no pod, write none)`]
    : [];
