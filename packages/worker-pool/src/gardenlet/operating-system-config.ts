import {
  effectiveKubelet,
  effectiveKubernetesVersion,
  isInPlace,
  marks,
  toPlain,
  type CredentialRotation,
  type CredentialsRotation,
  type File,
  type Input,
  type InputOptions,
  type OperatingSystemConfig,
  type OperatingSystemConfigInPlaceUpdates,
  type OperatingSystemConfigSpec,
  type Result,
  type Shoot,
  type ShootWorker,
  type Unit,
  type Vocabulary,
} from '@gardener-inplace/api';
import {
  requireKind,
  requireKnownKeys,
  requireOptions,
  writeInPlaceSpec,
} from '@gardener-inplace/api/internal';
import { agentSecretNameOf } from '../hash/agent-secret-name.js';
import type { Credentials } from '../hash/hash-item.js';
import { lastInitiationTime } from '../hash/rotation-time.js';
import {
  kubeletBinaryFile,
  kubeletConfigFile,
  kubeletUnit,
  renderKubeletConfig,
} from '../node-config/kubelet-files.js';
import { chain, map, ok } from '../result.js';
import { given, listOf, shown } from '../values.js';

/**
 * The pool that `buildOperatingSystemConfig` builds for, and the units and files to add to the
 * kubelet's.
 */
export interface BuildOperatingSystemConfig {
  /** Supplies the versions, kubelet settings and credential rotations that the pool inherits. */
  readonly shoot: Shoot;
  /** One of `shoot.spec.provider.workers`. */
  readonly pool: ShootWorker;
  /** Default `reconcile`. */
  readonly purpose?: OperatingSystemConfigSpec['purpose'];
  /** Default: the name of the pool's machine image. */
  readonly type?: string | undefined;
  /** Namespace of the result. Default: none. */
  readonly namespace?: string | undefined;
  /**
   * Text of the kubelet's configuration, YAML or JSON. Default: rendered from the pool's effective
   * settings.
   */
  readonly kubeletConfig?: string | undefined;
  /**
   * Image that carries the kubelet at `/kubelet`; its tag should follow the pool's version. Without
   * it no binary is installed.
   */
  readonly kubeletImage?: string | undefined;
  /** Further units and files, after the kubelet's. */
  readonly units?: readonly Unit[] | undefined;
  /** Further files, after the kubelet's. */
  readonly files?: readonly File[] | undefined;
  /** Copied to `spec.providerConfig`, for the OS extension. */
  readonly providerConfig?: unknown;
  /** Default: the pool's `cri`, else containerd. */
  readonly criConfig?: OperatingSystemConfigSpec['criConfig'];
  /** Default `shipped`. */
  readonly vocabulary?: Vocabulary | undefined;
}

const optionNames: readonly (keyof BuildOperatingSystemConfig)[] = [
  'shoot',
  'pool',
  'purpose',
  'type',
  'namespace',
  'kubeletConfig',
  'kubeletImage',
  'units',
  'files',
  'providerConfig',
  'criConfig',
  'vocabulary',
];

/**
 * Builds a pool's OperatingSystemConfig. For `reconcile`, it has the kubelet's unit and
 * configuration, and an in-place pool's target state. For `provision`, it has only the given units
 * and files, for a machine's first boot. Errors: those of `desiredHashOf`.
 *
 * It renders only the kubelet's systemd unit, and does not load files that have a `secretRef`.
 *
 * @throws TypeError if an option is missing or unknown.
 * @source Gardener, pkg/component/extensions/operatingsystemconfig/operatingsystemconfig.go
 * @example
 * const osc = buildOperatingSystemConfig({ shoot, pool, purpose: 'reconcile' });
 */
export function buildOperatingSystemConfig(
  input: InputOptions<BuildOperatingSystemConfig, 'shoot' | 'pool'>,
): Result<OperatingSystemConfig> {
  requireOptions('buildOperatingSystemConfig', input, [], ['shoot', 'pool']);
  requireKnownKeys(input, optionNames, 'option');
  const options = toPlain<BuildOperatingSystemConfig>(input);
  const { shoot, pool, purpose = 'reconcile', namespace, vocabulary = 'shipped' } = options;
  const parts = chain(agentSecretNameOf(input.shoot, input.pool), (key) => {
    const kubelet = purpose === 'reconcile' ? kubeletParts(options) : ok({ files: [], units: [] });
    return map(kubelet, ({ files, units }) => ({ key, files, units }));
  });
  return map(parts, ({ key, files, units }) => {
    const osc: OperatingSystemConfig = {
      apiVersion: 'extensions.gardener.cloud/v1alpha1',
      kind: 'OperatingSystemConfig',
      metadata: {
        name: `${shown(key)}${purpose === 'reconcile' ? '-original' : '-init'}`,
        ...given({ namespace }),
        labels: { [marks.pool]: pool?.name },
      },
      spec: {
        type: options.type ?? pool?.machine?.image?.name ?? '',
        purpose,
        ...given({ providerConfig: options.providerConfig }),
        criConfig: options.criConfig ?? { name: pool?.cri?.name ?? 'containerd' },
        units: [...units, ...listOf(options.units)],
        files: [...files, ...listOf(options.files)],
      },
    };
    const section = inPlaceSectionOf(shoot, pool, purpose);
    return section === undefined ? osc : writeInPlaceSpec(osc, section, vocabulary);
  });
}

interface KubeletParts {
  readonly files: readonly File[];
  readonly units: readonly Unit[];
}

function kubeletParts({
  shoot,
  pool,
  kubeletConfig,
  kubeletImage,
}: BuildOperatingSystemConfig): Result<KubeletParts> {
  const text =
    kubeletConfig === undefined
      ? renderKubeletConfig(effectiveKubelet(shoot, pool))
      : ok(kubeletConfig);
  return map(text, (config) => {
    const files = [
      kubeletConfigFile(config),
      ...(kubeletImage === undefined ? [] : [kubeletBinaryFile(kubeletImage)]),
    ];
    return { files, units: [kubeletUnit(files)] };
  });
}

/**
 * Builds `spec.inPlaceUpdates` of an OperatingSystemConfig. Undefined unless the pool is updated in
 * place and the purpose is `reconcile`. If either credential was rotated, both are listed, so that
 * the node agent can detect a first rotation of the other.
 *
 * ```ts
 * inPlaceSectionOf(shoot, pool, 'reconcile');
 * // { operatingSystemVersion: '1592.1.0', kubelet: '1.32.3' }
 * inPlaceSectionOf(shoot, pool, 'provision'); // undefined
 * ```
 * @source Gardener, pkg/component/extensions/operatingsystemconfig/operatingsystemconfig.go
 */
export function inPlaceSectionOf(
  shoot: Input<Shoot>,
  pool: Input<ShootWorker>,
  purpose: OperatingSystemConfigSpec['purpose'],
): OperatingSystemConfigInPlaceUpdates | undefined {
  requireKind(shoot, 'Shoot');
  if (purpose !== 'reconcile' || !isInPlace(pool?.updateStrategy)) return undefined;
  const credentialsRotation = rotationTimes(shoot?.status?.credentials, pool.name);
  return {
    operatingSystemVersion: pool.machine?.image?.version ?? '',
    kubelet: effectiveKubernetesVersion(shoot, pool),
    ...given({ credentialsRotation }),
  };
}

function rotationTimes(
  credentials: Input<Credentials> | undefined,
  poolName: string,
): CredentialsRotation | undefined {
  const timeOf = (rotation: Input<CredentialRotation> | undefined) =>
    given({ lastInitiationTime: lastInitiationTime(rotation, poolName) });
  const certificateAuthorities = timeOf(credentials?.rotation?.certificateAuthorities);
  const serviceAccountKey = timeOf(credentials?.rotation?.serviceAccountKey);
  const isKnown = certificateAuthorities.lastInitiationTime ?? serviceAccountKey.lastInitiationTime;
  return isKnown === undefined ? undefined : { certificateAuthorities, serviceAccountKey };
}
