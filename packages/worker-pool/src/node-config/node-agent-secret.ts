import {
  inPlaceSpecOf,
  marks,
  toPlain,
  type Input,
  type OperatingSystemConfig,
  type Secret,
  type Vocabulary,
} from '@gardener-inplace/api';
import { requireKind, requireKnownKeys, writeInPlaceSpec } from '@gardener-inplace/api/internal';
import { base64, stableJson } from '../encoding.js';
import { sha256Hex } from '../hash/sha256.js';
import { given, shown } from '../values.js';
import { findLostOctals } from './file-modes.js';

/** Options of `nodeAgentSecretOf`: the Secret's name, place and text. All have defaults. */
export interface NodeAgentSecret {
  /** Default: the configuration's name without `-original`. */
  readonly name?: string | undefined;
  /** Default: the configuration's pool label. */
  readonly pool?: string | undefined;
  /** Default `kube-system`. */
  readonly namespace?: string | undefined;
  /**
   * Content of `osc.yaml`, for example your own YAML. Default: the part of the config that a node
   * agent reads, as JSON with sorted keys.
   */
  readonly text?: string | undefined;
  /** Default `shipped`. */
  readonly vocabulary?: Vocabulary | undefined;
}

const optionNames: readonly (keyof NodeAgentSecret)[] = [
  'name',
  'pool',
  'namespace',
  'text',
  'vocabulary',
];

/**
 * The part of an OperatingSystemConfig that a node agent sees: the desired units, files, container
 * runtime and in-place section, and the OS extension's additions. Everything else stays with the
 * control plane.
 *
 * ```ts
 * const secret = nodeAgentSecretOf(osc, { text: stringify(reducedOperatingSystemConfig(osc)) });
 * // your own YAML
 * ```
 * @source Gardener, `OperatingSystemConfigSecret`
 */
export function reducedOperatingSystemConfig(
  oscInput: Input<OperatingSystemConfig>,
  vocabulary: Vocabulary = 'shipped',
): OperatingSystemConfig {
  const osc = toPlain<OperatingSystemConfig>(oscInput);
  const { units, files, criConfig } = osc?.spec ?? {};
  const { extensionUnits, extensionFiles, inPlaceUpdates } = osc?.status ?? {};
  const status = given({ extensionUnits, extensionFiles, inPlaceUpdates });
  const reduced: OperatingSystemConfig = {
    apiVersion: 'extensions.gardener.cloud/v1alpha1',
    kind: 'OperatingSystemConfig',
    spec: given({ units, files, criConfig }),
    ...(Object.keys(status).length > 0 && { status }),
  };
  const section = inPlaceSpecOf(osc).value;
  return section === undefined ? reduced : writeInPlaceSpec(reduced, section, vocabulary);
}

/**
 * The Secret from which a pool's node agents read their config. The checksum annotation is the
 * SHA-256 of the bytes under `osc.yaml`; a node reports it once it has applied them.
 *
 * It checks only file modes; see `reviewNodeConfig` for the rest.
 *
 * @throws TypeError for what is not an OperatingSystemConfig, an unknown option, or a file mode
 *   that was probably meant as octal, such as 755. Most YAML parsers read `0755` as decimal, unlike
 *   Gardener.
 * @source Gardener, `OperatingSystemConfigSecret`
 * @example
 * const secret = nodeAgentSecretOf(osc);
 * secret.metadata?.annotations?.['checksum/data-script']; // 64 hexadecimal digits
 */
export function nodeAgentSecretOf(
  osc: Input<OperatingSystemConfig>,
  options: NodeAgentSecret = {},
): Secret {
  requireKind(osc, 'OperatingSystemConfig');
  requireKnownKeys(options, optionNames, 'option');
  const [problem] = findLostOctals(toPlain<OperatingSystemConfig>(osc));
  if (problem !== undefined) {
    const { code, field, detail, help } = problem;
    throw new TypeError(`nodeAgentSecretOf: ${field}: ${detail}; ${help} (${code})`);
  }
  return buildNodeAgentSecret(osc, options ?? {});
}

/** Builds the Secret as gardenlet does, with any file mode. */
export function buildNodeAgentSecret(
  osc: Input<OperatingSystemConfig>,
  { name, pool, namespace, text, vocabulary }: NodeAgentSecret = {},
): Secret {
  const written = text ?? stableJson(reducedOperatingSystemConfig(osc, vocabulary));
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: name ?? shown(osc?.metadata?.name ?? '').replace(/-original$/, ''),
      namespace: namespace ?? 'kube-system',
      labels: {
        'gardener.cloud/role': 'operating-system-config',
        ...given({ [marks.pool]: pool ?? osc?.metadata?.labels?.[marks.pool] }),
      },
      annotations: { [marks.secretChecksum]: secretChecksum(written) },
    },
    type: 'Opaque',
    data: { 'osc.yaml': base64(written) },
  };
}

/**
 * Checksum of the text under `osc.yaml`: its SHA-256 in 64 hexadecimal digits.
 *
 * @throws TypeError if `text` is not a string.
 * ```ts
 * secretChecksum(''); // 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'
 * ```
 * @source Gardener, `OperatingSystemConfigSecret`
 */
export const secretChecksum = (text: string): string => {
  // Any checksum would tell a node that it has applied something.
  if (typeof text !== 'string') {
    throw new TypeError('secretChecksum: the content of osc.yaml must be a string');
  }
  return sha256Hex(text);
};
