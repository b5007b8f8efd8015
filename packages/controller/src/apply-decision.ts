import { requireOptions } from '@gardener-inplace/api';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import type { Decision } from '@gardener-inplace/state-machine';
import { answerOf, type EvictionMemory } from './loop/eviction-memory.js';
import { type Performer, performWrites } from './loop/perform.js';

/** Where {@link applyDecision} writes to. */
export interface ApplyDecisionOptions {
  /** The cluster with the Machine objects. `createKubeClient` accepts a `KubeConfig` of `@kubernetes/client-node`. */
  readonly control: KubeClient;
  /** The cluster with the nodes and pods. Default: `control`. */
  readonly target?: KubeClient | undefined;
  /** Records the answers to evictions. Default: none, so every plan repeats a refused eviction. */
  readonly evictions?: EvictionMemory | undefined;
  /** Cancels the remaining writes; the promise then rejects. */
  readonly signal?: AbortSignal | undefined;
}

/** The outcome of {@link applyDecision}. */
export type ApplyDecisionResult =
  | {
      /** Whether the server accepted every write. If not, earlier writes of the decision may be stored. */
      readonly applied: true;
    }
  | {
      readonly applied: false;
      /** Which write was refused and why, for a log. */
      readonly reason: string;
      /** The snapshot was out of date, which is routine. Otherwise the server failed or denied a request: back off. */
      readonly isConflict: boolean;
      /** How long to wait, if known. */
      readonly retryAfterSeconds?: number | undefined;
    };

const withoutCaches: Performer['ownWrites'] = {
  remember: async (_plural, _key, write) => void (await write()),
  forget: (_plural, _key, _uid, write) => write(),
};

/**
 * Performs the writes of one decision of `planPool` in order, and stops at the first that is refused. A refused eviction is reported, but
 * does not stop the other evictions. Never apply a decision twice: read the pool and plan again.
 *
 * @example
 * const control = await createKubeClient({ kubeconfig: kubeConfig, userAgent: 'my-controller' });
 * for (const decision of planPool(snapshot, {}, new Date())) {
 *   const result = await applyDecision(decision, { control });
 *   console.log(decision.subject, decision.why, result.applied || result.reason);
 * }
 */
export async function applyDecision(decision: Decision, options: ApplyDecisionOptions): Promise<ApplyDecisionResult> {
  requireOptions('applyDecision: decision', decision, ['writes']);
  requireOptions('applyDecision', options, ['control']);
  const { control, target = control, signal = new AbortController().signal } = options;
  if (![control, target].every((client) => typeof client?.evict === 'function'))
    throw new TypeError('applyDecision: control and target must be clients from createKubeClient({ kubeconfig, userAgent })');
  let refusedEviction: ApplyDecisionResult | undefined;
  const remember: EvictionMemory['remember'] = (uid, outcome) => {
    options.evictions?.remember(uid, outcome);
    const answer = answerOf(outcome);
    if (answer.outcome === 'accepted') return;
    refusedEviction ??= {
      applied: false,
      reason: `eviction refused: ${answer.detail}`,
      isConflict: false,
      retryAfterSeconds: answer.seconds,
    };
  };
  const refusal = await performWrites(decision, { control, target, ownWrites: withoutCaches, evictions: { remember } }, signal);
  if (refusal === undefined) return refusedEviction ?? { applied: true };
  return { applied: false, reason: refusal.why, isConflict: refusal.isOvertaken, retryAfterSeconds: refusal.retryAfterSeconds };
}
