import { toPlain, type InputOptions, type KubeletConfig, type Result } from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import { all, chain, map } from '../result.js';
import { readText } from '../values.js';
import {
  kubernetesItem,
  rotationItems,
  textsOf,
  type Credentials,
  type HashItem,
} from './hash-item.js';
import { kubeletItems } from './kubelet-items.js';
import { combinedHash } from './sha256.js';

/** The inputs of a pool's in-place hash. */
export interface InPlaceHashInput {
  /** Only to find the pool among those deferred from a rotation; the name itself is not hashed. */
  readonly poolName: string;
  /** Effective version; only `major.minor` counts. */
  readonly kubernetesVersion: string;
  /** As written; absent and empty are the same. */
  readonly machineImageVersion?: string | null | undefined;
  /** Effective settings, as the user wrote them. */
  readonly kubelet?: KubeletConfig | null | undefined;
  /** `Shoot.status.credentials`. */
  readonly credentials?: Credentials | null | undefined;
}

/**
 * The inputs of {@link inPlaceHash} by name, in the order in which they are hashed. Returns the
 * same errors.
 *
 * ```ts
 * inPlaceHashItems({ poolName: 'a', kubernetesVersion: '1.32.0' });
 * // { ok: true, value: [{ name: 'kubernetesMinor', text: '1.32' }, { name: 'machineImageVersion',
 * //   text: '' }] }
 * ```
 * @source Gardener, `CalculateWorkerPoolHashForInPlaceUpdate`
 */
export function inPlaceHashItems(
  options: InputOptions<InPlaceHashInput, 'credentials' | 'kubelet'>,
): Result<readonly HashItem[]> {
  requireOptions('inPlaceHash', options, [], ['poolName', 'kubernetesVersion']);
  const input = toPlain<InPlaceHashInput>(options);
  const version = map(kubernetesItem(input.kubernetesVersion), (item) => [item]);
  const image = map(readText(input.machineImageVersion), (text): readonly HashItem[] => [
    { name: 'machineImageVersion', text },
  ]);
  const parts = [
    version,
    image,
    rotationItems(input.credentials, input.poolName),
    kubeletItems(input.kubelet),
  ];
  return map(all<readonly HashItem[]>(parts), (lists) => lists.flat());
}

/**
 * The hash that tells whether a pool's nodes must be updated in place: 16 hexadecimal digits, equal
 * to what Gardener records in `Worker.status.inPlaceUpdates.workerPoolToHashMap`. Errors: no input;
 * a version, time or quantity that can't be parsed; a non-string in a string field. If you have the
 * Shoot, use `desiredHashOf`.
 *
 * ```ts
 * inPlaceHash({ poolName: 'a', kubernetesVersion: '1.32.0' });
 * // { ok: true, value: '89e7871a154fd3d0' }
 * ```
 * @source Gardener, `CalculateWorkerPoolHashForInPlaceUpdate`
 */
export const inPlaceHash = (
  input: InputOptions<InPlaceHashInput, 'credentials' | 'kubelet'>,
): Result<string> => chain(inPlaceHashItems(input), (items) => combinedHash(textsOf(items), 16));
