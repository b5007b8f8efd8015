// Reads and writes the kubelet settings of a Worker's pool, in both vocabularies.
import { sameContent } from '../helpers/json.js';
import { toPlain, type Input } from '../input/input.js';
import { requireFound } from '../input/kinds.js';
import type { KubeletConfig } from '../kinds/kubelet.js';
import type { WorkerPool } from '../kinds/worker.js';
import { disagreement, type Reading, type Vocabulary } from './vocabulary.js';

/**
 * The kubelet settings of a pool in a Worker. For a pool in a Shoot, use `effectiveKubelet`.
 *
 * @source GEP-0031 "Worker API" (`kubelet`); shipped as `kubeletConfig`
 */
export function kubeletConfigOf(poolInput: Input<WorkerPool>): Reading<KubeletConfig | undefined> {
  requireFound(poolInput, 'worker pool');
  const pool = toPlain<WorkerPool>(poolInput);
  const gep = pool?.kubelet ?? undefined;
  const shipped = pool?.kubeletConfig ?? undefined;
  const conflicts =
    gep && shipped && !sameContent(gep, shipped)
      ? [disagreement('kubelet', 'kubeletConfig', 'kubelet and kubeletConfig disagree')]
      : [];
  return { value: shipped ?? gep, conflicts };
}

/** Sets a pool's kubelet settings, in one spelling only. Undefined removes them. */
export function writeKubeletConfig(
  poolInput: Input<WorkerPool>,
  value: KubeletConfig | undefined,
  vocabulary: Vocabulary,
): WorkerPool {
  const pool = toPlain<WorkerPool>(poolInput);
  const { kubelet: _gep, kubeletConfig: _shipped, ...otherFields } = pool ?? {};
  if (value === undefined || value === null) return otherFields;
  return vocabulary === 'gep'
    ? { ...otherFields, kubelet: value }
    : { ...otherFields, kubeletConfig: value };
}
