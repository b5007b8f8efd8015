import {
  comparisonResult,
  isInPlace,
  toPlain,
  type InputOptions,
  type KubeletConfig,
  type Result,
  type Shoot,
  type UpdateStrategy,
  type Volume,
} from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import { all, chain, map, ok } from '../result.js';
import { isAbsent, readText } from '../values.js';
import {
  kubernetesItem,
  rotationItems,
  textsOf,
  type Credentials,
  type HashItem,
} from './hash-item.js';
import { kubeletItems } from './kubelet-items.js';
import { combinedHash } from './sha256.js';

/** Effective values that name a pool's OperatingSystemConfig. */
export interface OperatingSystemConfigKeyInput {
  readonly poolName: string;
  readonly updateStrategy?: UpdateStrategy | undefined;
  readonly kubernetesVersion: string;
  readonly machineType?: string | undefined;
  readonly machineImage?:
    | { readonly name?: string | undefined; readonly version?: string | undefined }
    | null
    | undefined;
  readonly volume?: Volume | null | undefined;
  readonly criName?: string | undefined;
  readonly kubelet?: KubeletConfig | null | undefined;
  readonly credentials?: Credentials | null | undefined;
  /** `spec.systemComponents.nodeLocalDNS.enabled`. */
  readonly nodeLocalDNS?: boolean | undefined;
  readonly kubeProxy?: Shoot['spec']['kubernetes']['kubeProxy'] | null | undefined;
}

/**
 * The inputs of a rolled pool's key by name, in the order in which they are hashed: a change of any
 * of them replaces nodes. Errors: no input; a version, time or quantity that can't be parsed.
 *
 * ```ts
 * rollingHashItems({ poolName: 'a', kubernetesVersion: '1.32.0', machineType: 'large' });
 * // { ok: true, value: [{ name: 'kubernetesMinor', text: '1.32' }, { name: 'machineType', text:
 * //   'large' }] }
 * ```
 * @source Gardener, pkg/component/extensions/operatingsystemconfig/operatingsystemconfig.go
 */
export function rollingHashItems(
  options: InputOptions<OperatingSystemConfigKeyInput, 'credentials' | 'kubelet'>,
): Result<readonly HashItem[]> {
  requireOptions('rollingHashItems', options, [], ['poolName', 'kubernetesVersion']);
  const input = toPlain<OperatingSystemConfigKeyInput>(options);
  const { machineImage: image, volume, criName } = input;
  const machine = [
    optionalTextItem('machineType', input.machineType ?? ''),
    image
      ? map(all([image.name, image.version].map(readText)), (texts) =>
          named('machineImage', texts.join('')),
        )
      : ok([]),
    optionalTextItem('volumeSize', volume?.size),
    optionalTextItem('volumeType', volume?.type),
    optionalTextItem('cri', criName),
  ];
  const version = map(kubernetesItem(input.kubernetesVersion), (found) => [found]);
  const parts = [
    version,
    ...machine,
    rotationItems(input.credentials, input.poolName),
    nodeLocalDNSItems(input),
    kubeletItems(input.kubelet),
  ];
  return map(all<readonly HashItem[]>(parts), (lists) => lists.flat());
}

const named = (name: HashItem['name'], text: string): readonly HashItem[] => [{ name, text }];

const optionalTextItem = (name: HashItem['name'], text: unknown): Result<readonly HashItem[]> =>
  isAbsent(text) ? ok([]) : map(readText(text), (found) => named(name, found));

/**
 * From Kubernetes 1.34 on, node-local DNS changes the node only if kube-proxy runs in IPVS mode.
 */
function nodeLocalDNSItems({
  nodeLocalDNS,
  kubernetesVersion,
  kubeProxy,
}: OperatingSystemConfigKeyInput): Result<readonly HashItem[]> {
  if (!nodeLocalDNS) return ok([]);
  const isIPVS = kubeProxy?.mode === 'IPVS' && kubeProxy.enabled !== false;
  return chain(comparisonResult(kubernetesVersion, '<', '1.34'), (isOld) =>
    isOld || isIPVS ? optionalTextItem('nodeLocalDNS', 'node-local-dns') : ok([]),
  );
}

/**
 * Name of the OperatingSystemConfig and of the node agent's Secret. For an in-place pool it depends
 * only on the pool's name, so nodes keep their Secret. For a rolling pool, any changed input
 * renames it, which forces new nodes. If you have the Shoot, use `agentSecretNameOf`.
 *
 * ```ts
 * operatingSystemConfigKey({
 *   poolName: 'a',
 *   updateStrategy: 'AutoInPlaceUpdate',
 *   kubernetesVersion: '1.32.0',
 * });
 * // { ok: true, value: 'gardener-node-agent-a' }
 * ```
 * @source Gardener, pkg/component/extensions/operatingsystemconfig/operatingsystemconfig.go
 */
export function operatingSystemConfigKey(
  input: InputOptions<OperatingSystemConfigKeyInput, 'credentials' | 'kubelet'>,
): Result<string> {
  requireOptions('operatingSystemConfigKey', input, [], ['poolName']);
  const name = map(readText(input.poolName), (pool) => `gardener-node-agent-${pool}`);
  if (isInPlace(input.updateStrategy)) return name;
  const hash = chain(rollingHashItems(input), (items) => combinedHash(textsOf(items), 16));
  return map(all([name, hash]), ([first, suffix]) => `${first}-${suffix}`);
}
