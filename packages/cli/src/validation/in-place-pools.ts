import type { InPlacePool, Node, Pod } from '@gardener-inplace/api';
import { checkPolicy } from '@gardener-inplace/state-machine';
import { type FieldError, reviewInPlacePool } from '@gardener-inplace/validation';
import type { FileObject } from '../files/read-objects.js';
import { lostFeatures } from '../pools/plain-pools.js';
import type { Checked } from './check-object.js';

type Plain = FileObject['value'];

/** What the files of `validate` show of a cluster. */
interface PoolSurroundings {
  readonly pools: readonly InPlacePool[];
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
}

const withoutNodes =
  'no nodes follow the pool, so the version is not compared with theirs; add `kubectl get nodes,pods -A -o json` with a later -f';

/** Checks a pool. `old` is the stored one, whose status says which version is pending. */
export type PoolCheck = (object: Plain, old: Plain | undefined) => Checked;

export function poolCheckAmong(objects: readonly Plain[]): PoolCheck {
  const ofKind = <T>(kind: string) => objects.filter((each) => each['kind'] === kind) as readonly T[];
  const surroundings = { pools: ofKind<InPlacePool>('InPlacePool'), nodes: ofKind<Node>('Node'), pods: ofKind<Pod>('Pod') };
  return (object, old) => checkPool(object, old, surroundings);
}

function checkPool(object: Plain, old: Plain | undefined, { pools, nodes, pods }: PoolSurroundings): Checked {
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
  return {
    depth: 'rules',
    errors: [...versionErrors, ...ofPolicy],
    warnings: [...warnings, ...lostFeatures({ pool, pools: [pool], nodes, pods })],
    note: pool.spec.kubernetesVersion !== undefined && nodes.length === 0 ? withoutNodes : undefined,
  };
}
