import {
  inPlaceSpecOf,
  marks,
  toPlain,
  type Input,
  type OperatingSystemConfig,
  type Secret,
  type Vocabulary,
} from '@gardener-inplace/api';
import { writeInPlaceSpec } from '@gardener-inplace/api/internal';
import { base64, stableJson } from '../encoding.js';
import { sha256Hex } from '../hash/sha256.js';
import { given, shown } from '../values.js';
import { fileModeWarnings } from './file-modes.js';
import type { NodeConfigProblem } from './shape.js';

/** Node.js and browsers both have it, but this package is compiled without the types of either. */
declare const console: { warn(message: string): void };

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
  /**
   * Called for each file mode that was probably meant as octal, such as 755. The mode is kept as
   * given. Default: `console.warn`.
   */
  readonly onWarning?: ((warning: NodeConfigProblem) => void) | undefined;
}

const printWarning = ({ code, field, detail, help }: NodeConfigProblem): void =>
  console.warn(`nodeAgentSecretOf: ${field}: ${detail}; ${help} (${code})`);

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
 * It warns about file modes, and checks nothing else: see `reviewNodeConfig`. Most YAML parsers
 * read `0755` as decimal, unlike Gardener.
 *
 * ```ts
 * const secret = nodeAgentSecretOf(osc);
 * secret.metadata?.annotations?.['checksum/data-script']; // 64 hexadecimal digits
 * ```
 * @source Gardener, `OperatingSystemConfigSecret`
 */
export function nodeAgentSecretOf(
  osc: Input<OperatingSystemConfig>,
  options: NodeAgentSecret = {},
): Secret {
  const { name, pool, namespace, text, vocabulary, onWarning }: NodeAgentSecret = options ?? {};
  for (const warning of fileModeWarnings(toPlain<OperatingSystemConfig>(osc))) {
    (onWarning ?? printWarning)(warning);
  }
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
