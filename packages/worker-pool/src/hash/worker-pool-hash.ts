import {
  isInPlace,
  type InputOptions,
  type Result,
  type UpdateStrategy,
} from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import { all, chain, fail } from '../result.js';
import { isAbsent, shown, readText } from '../values.js';
import { inPlaceHash, type InPlaceHashInput } from './in-place-hash.js';
import { combinedHash } from './sha256.js';

/** The inputs of a machine class's suffix. Which of them count depends on the update strategy. */
export interface WorkerPoolHashInput extends InPlaceHashInput {
  readonly updateStrategy?: UpdateStrategy | undefined;
  /** For a rolled pool it carries the hash of everything that forces new nodes. */
  readonly nodeAgentSecretName?: string | null | undefined;
  /** Strings a provider adds for rolled pools. */
  readonly additionalData?: readonly string[] | undefined;
  /** Strings a provider adds for pools that are updated in place. */
  readonly additionalDataInPlace?: readonly string[] | undefined;
}

/**
 * Suffix of a pool's machine class: 5 hexadecimal digits. A new suffix starts an update. Errors:
 * missing input or agent Secret name; additional data that is not a list of strings; for in-place
 * pools, also those of {@link inPlaceHash}. `buildMachineDeployments` computes it for you. For the
 * hash that Gardener records, use `desiredHashOf`.
 *
 * ```ts
 * workerPoolHash({
 *   poolName: 'a',
 *   kubernetesVersion: '1.32.0',
 *   nodeAgentSecretName: 'gardener-node-agent-a-0011223344556677',
 * });
 * ```
 * @source Gardener, `WorkerPoolHash`
 */
export function workerPoolHash(
  input: InputOptions<WorkerPoolHashInput, 'credentials' | 'kubelet'>,
): Result<string> {
  // The hash of a rolling pool needs the name of the Secret only, and its absence is an error about
  // the pool.
  if (input?.nodeAgentSecretName === undefined) {
    requireOptions('workerPoolHash', input, [], ['poolName']);
  }
  const { poolName, nodeAgentSecretName, updateStrategy } = input;
  if (!nodeAgentSecretName || typeof nodeAgentSecretName !== 'string') {
    return fail(
      'NO_AGENT_SECRET_NAME',
      nodeAgentSecretName,
      `the worker pool "${shown(poolName)}" has no nodeAgentSecretName`,
    );
  }
  const items = isInPlace(updateStrategy)
    ? [inPlaceHash(input), ...textsIn(input.additionalDataInPlace)]
    : textsIn(input.additionalData);
  return chain(all(items), (rest) => combinedHash([nodeAgentSecretName, ...rest], 5));
}

const textsIn = (data: readonly string[] | null | undefined): readonly Result<string>[] => {
  if (isAbsent(data)) return [];
  return Array.isArray(data)
    ? Array.from<unknown, Result<string>>(data, readText)
    : [fail('LIST_EXPECTED', data, 'is not a list of strings')];
};
