import { isDrainedByMachineController } from '../../node/decode.js';
import { encodeEffects } from '../../node/encode.js';
import type { Claim } from '../../node/marks.js';
import { nodePatch } from '../../node/patch.js';
import { taintOfUpdate } from '../../node/taints.js';
import type { Effect } from '../../node/transitions.js';
import type { Write } from '../../objects/write.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import type { Disruptions } from '../../rollout/disruptions.js';
import { isCompared } from '../../rollout/facts.js';
import type { GateResult } from '../../rollout/start-types.js';
import type { DeploymentLimit } from './deployment-limits.js';
import type { Preservation } from './preservation.js';
import type { DeploymentView, Member, PoolView } from './view.js';

/** What every step decides on. */
export interface StepContext {
  readonly view: PoolView;
  readonly policy: ResolvedPolicy;
  /** RFC 3339. */
  readonly now: string;
  /** More nodes are down than a rollout accounts for: nothing is done to a node because it is down. */
  readonly isMeltdown: boolean;
  readonly disruptions: Disruptions;
  readonly preservation: Preservation;
  /** The one node that is emptied although a disruption budget allows nothing; see `nextAsked`. */
  readonly asked: () => Member | undefined;
  /** The limits that deployments keep beside the pool's. */
  readonly deploymentLimits: () => ReadonlyMap<DeploymentView, DeploymentLimit>;
  /** What the rollout policy allows now. */
  readonly gate: () => GateResult;
}

/** The write that gives a member's node the effects of a transition, as a list of one or none. */
export function markNode(
  { policy, now }: StepContext,
  { node, state, deployment }: Pick<Member, 'node' | 'state'> & { readonly deployment?: Pick<Member['deployment'], 'isAuto'> },
  effects: readonly Effect[],
  facts: { claim?: Claim; message?: string } = {},
): readonly Write[] {
  if (node === undefined || state === undefined) return [];
  const patch = encodeEffects(node, state.marks, effects, {
    vocabulary: policy.vocabulary,
    owner: policy.owner,
    now,
    keepsSelection: deployment?.isAuto === false,
    ...facts,
  });
  return patch === undefined ? [] : [nodePatch(node, patch)];
}

/** Whether the autoscaler has to stay away although the update is over: a soaking canary is empty, so it would be removed first. */
export const staysProtected = ({ view, preservation, gate }: StepContext, member: Member): boolean =>
  preservation.kept.has(member) ||
  ((view.record?.progress?.canaries.length ?? 0) > 0 && gate().soaking.includes(member.node?.metadata?.name ?? ''));

/** Whether a machine has failed and is kept for inspection. It is down, but the pool is not expected to replace it. */
export const isFailedAndKept = ({ preservation }: StepContext, member: Member): boolean =>
  member.machinePhase === 'Failed' && preservation.kept.has(member);

/** A taint that keeps a node cordoned after its update. One with a baseline is compared after the uncordon instead. */
export function awaitedTaint({ view, now }: StepContext, member: Member): string | undefined {
  const { node, state, deployment } = member;
  if (node === undefined || state?.marks.claim === undefined) return undefined;
  return isCompared(view, member) ? undefined : taintOfUpdate(node, state.marks, deployment.object, now);
}

/** Whether the provider's machine controller empties the node: two that evict from it would hurt its pods twice. */
export const isDrainedElsewhere = ({ view }: StepContext, { state }: Pick<Member, 'state'>): boolean =>
  view.snapshot.isMachineControllerRunning === true && state !== undefined && isDrainedByMachineController(state.marks);
