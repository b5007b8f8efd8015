import {
  isInPlace,
  isManualInPlace,
  kubeletConfigOf,
  marks,
  toPlain,
  type InputOptions,
  type MachineDeployment,
  type Result,
  type WorkerPool,
} from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import { credentialsOfPools } from '../hash/credentials-of-pools.js';
import type { Credentials } from '../hash/hash-item.js';
import { inPlaceHash } from '../hash/in-place-hash.js';
import { all, map, ok } from '../result.js';
import { countOf, entryOf, listOf, readText } from '../values.js';

/**
 * Input of `recordedHashes`: a Worker's pools, their deployments and the hashes recorded so far.
 */
export interface RecordedHashes {
  readonly pools: readonly WorkerPool[];
  readonly machineDeployments: readonly MachineDeployment[];
  /** `Shoot.status.credentials`. */
  readonly credentials?: Credentials | undefined;
  /** `Worker.status.inPlaceUpdates.workerPoolToHashMap` so far. */
  readonly current?: Readonly<Record<string, string>> | undefined;
}

/**
 * Computes the hashes that a Worker records for its in-place pools after a successful
 * reconciliation. A manual pool keeps its previous entry, if any, until all its deployments are
 * updated. Returns an error if the options are missing or a hash cannot be computed.
 *
 * ```ts
 * const workerPoolToHashMap = recordedHashes({
 *   pools: worker.spec.pools,
 *   machineDeployments,
 *   current,
 * });
 * ```
 * @source Gardener, `updateWorkerStatusInPlaceUpdateWorkerPoolHash`
 */
export function recordedHashes(
  input: InputOptions<RecordedHashes, 'pools' | 'machineDeployments' | 'credentials'>,
): Result<Readonly<Record<string, string>>> {
  requireOptions('recordedHashes', input, [], ['pools', 'machineDeployments']);
  const options = toPlain<RecordedHashes>(input);
  const { pools, machineDeployments, credentials, current } = options;
  const outdated = outdatedPools(machineDeployments);
  const credentialsOf = credentialsOfPools(credentials);
  const entries = listOf(pools)
    .filter(({ updateStrategy }) => isInPlace(updateStrategy))
    .map((pool): Result<readonly (readonly [string, string])[]> => {
      if (isManualInPlace(pool.updateStrategy) && outdated.has(pool.name)) {
        const kept = entryOf(current, pool.name);
        return ok(kept === undefined ? [] : [[pool.name, kept]]);
      }
      return map(
        all([readText(pool.name), hashPool(pool, credentialsOf(pool.name))]),
        ([name = '', hash = '']) => [[name, hash]],
      );
    });
  return map(all(entries), (lists) => Object.fromEntries(lists.flat()));
}

const hashPool = (pool: WorkerPool, credentials: Credentials | undefined): Result<string> =>
  inPlaceHash({
    poolName: pool.name,
    kubernetesVersion: pool.kubernetesVersion ?? '',
    machineImageVersion: pool.machineImage?.version,
    kubelet: kubeletConfigOf(pool).value,
    credentials,
  });

/** Pools of which a deployment has machines that are not updated. */
const outdatedPools = (
  deployments: readonly MachineDeployment[],
): ReadonlySet<string | undefined> =>
  new Set(
    listOf(deployments)
      .filter(({ status }) => countOf(status?.updatedReplicas) < countOf(status?.replicas))
      .map(({ metadata }) => metadata?.labels?.[marks.pool]),
  );
