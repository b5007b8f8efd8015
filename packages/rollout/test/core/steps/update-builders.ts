// Builds a rollout to the target `v2`, in which the steps see the one node `a`.
import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import type { RolloutNode } from '../../../src/core/node.js';
import type { UpdateContext, UpdateDriver } from '../../../src/core/steps/driver.js';
import { createNodesRollout } from '../../../src/drivers/nodes/driver.js';
import type { Decision } from '../../../src/objects/write.js';
import { type PoolPolicy, resolvePolicy } from '../../../src/policy/policy.js';
import { candidate, node, type NodeTraits, selected, since } from '../../support/builders.js';

/** Half an hour after the claim. */
export const now = '2026-12-01T12:30:00Z';

/** Adds labels and annotations to a node, and replaces its other traits. */
export const changed = (base: NodeTraits, changes: NodeTraits): NodeTraits => ({
  ...base,
  ...changes,
  labels: { ...base.labels, ...changes.labels },
  annotations: { ...base.annotations, ...changes.annotations },
});

export const annotated = (base: NodeTraits, annotations: Record<string, string>): NodeTraits =>
  changed(base, { annotations });

export const claim = { [marks.target]: 'v2', [marks.selectedSince]: since };

export const draining: NodeTraits = {
  labels: candidate,
  annotations: { ...claim, [marks.cordonOwner]: 'gardener-inplace' },
  cordoned: true,
};
export const ready = changed(draining, {
  labels: { ...selected, [marks.readyForUpdate]: 'true' },
  annotations: { [marks.readyFor]: `v2@${since}`, [marks.readySince]: '2026-12-01T12:20:00Z' },
});
export const updating = annotated(ready, {
  [marks.attempt]: JSON.stringify({ target: 'v2', bootID: 'b', started: since }),
});
export const succeeded = changed(ready, { labels: { [marks.updateResult]: 'successful' } });
export const failed = changed(ready, { labels: { [marks.updateResult]: 'failed' } });
/** A success whose ready mark has been removed. */
export const acknowledged = changed(draining, {
  labels: { ...selected, [marks.updateResult]: 'successful' },
});

export interface Situation {
  readonly node: NodeTraits;
  /** The pool's other nodes. */
  readonly peers?: readonly Node[];
  readonly pods?: readonly Pod[];
  readonly budgets?: readonly PodDisruptionBudget[];
  readonly policy?: PoolPolicy;
  /** These three replace what the driver of `planNodes` makes of the objects above. */
  readonly member?: Partial<RolloutNode>;
  readonly driver?: Partial<UpdateDriver>;
  readonly rollout?: Partial<UpdateContext>;
}

export function rolloutIn(situation: Situation): UpdateContext {
  const { peers = [], pods = [], budgets = [], policy = {} } = situation;
  const snapshot = {
    target: 'v2',
    record: undefined,
    nodes: [node('a', situation.node), ...peers],
    pods,
    budgets,
  };
  const { rollout } = createNodesRollout(snapshot, resolvePolicy(policy), now, {});
  const member = rollout.nodes.find(({ name }) => name === 'a')!;
  return {
    ...rollout,
    nodes: [{ ...member, ...situation.member }],
    driver: { ...rollout.driver, ...situation.driver },
    ...situation.rollout,
  };
}

/** The only decision of a step, with the parts of its last patch. Undefined if there is none. */
export function outcomeOf([decision]: readonly (Decision | undefined)[]) {
  if (decision === undefined) return undefined;

  const { kind, why, reliesOn, writes } = decision;
  const patch = writes.findLast((write) => write.verb === 'patch');
  const { metadata, spec, status } = (patch?.body ?? {}) as Node;
  return {
    kind,
    why,
    reliesOn,
    verbs: writes.map(({ verb }) => verb),
    resourceVersion: metadata?.resourceVersion,
    labels: metadata?.labels,
    annotations: metadata?.annotations,
    spec,
    condition: status?.conditions?.at(-1)?.reason,
  };
}
