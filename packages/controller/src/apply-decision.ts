// The deprecated predecessor of `sendWrites`. It stays so that existing callers keep working.
import { requireOptions } from '@gardener-inplace/api';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import type { Decision } from '@gardener-inplace/rollout';
import { isKubeClient } from './cluster-connection.js';
import { sendWrites, type SendWritesOptions, type SendWritesResult } from './send-writes.js';

/** Where {@link applyDecision} writes to. */
export interface ApplyDecisionOptions {
  /**
   * The cluster with the Machine objects. `createKubeClient` accepts a `KubeConfig` of
   * `@kubernetes/client-node`.
   */
  readonly control: KubeClient;
  /** The cluster with the nodes and pods. Default: `control`. */
  readonly target?: KubeClient | undefined;
  /** Records the eviction responses. Default: none, so every plan repeats a refused eviction. */
  readonly evictions?: SendWritesOptions['evictions'];
  /** Cancels the remaining writes; the promise then rejects. */
  readonly signal?: AbortSignal | undefined;
}

/** The outcome of {@link applyDecision}. */
export type ApplyDecisionResult = SendWritesResult;

/**
 * Performs the writes of one decision of `planPool`.
 *
 * @deprecated Use {@link sendWrites}, which takes the writes of any plan, and any client.
 */
export async function applyDecision(
  decision: Decision,
  options: ApplyDecisionOptions,
): Promise<ApplyDecisionResult> {
  requireOptions('applyDecision: decision', decision, ['writes']);
  requireOptions('applyDecision', options, ['control']);

  const { control, target = control, evictions, signal } = options;
  if (!isKubeClient(control) || !isKubeClient(target)) {
    throw new TypeError(
      'applyDecision: control and target must be clients from createKubeClient({ kubeconfig, userAgent })',
    );
  }
  return sendWrites(decision.writes, control, { target, evictions, signal });
}
