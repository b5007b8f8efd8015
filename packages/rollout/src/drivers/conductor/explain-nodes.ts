// Builds the entries that `explainNodePool` has for single nodes.
import { marks } from '@gardener-inplace/api';
import { type BlockerEvidence, createBlockerEvidence } from '../../core/status/evidence.js';
import { absentNodeReport, type NodeReport, nodeReport } from '../../core/status/report.js';
import { findPodRisks, summarizeRisks } from '../../drain/check.js';
import { podsToDrain } from '../../drain/pods.js';
import type { PoolNode } from '../../node/pool-node.js';
import { isDegradedOrLost } from '../../objects/blocker.js';
import type { NodePool } from './node-pools.js';
import { explainNodeWait, isTimedOut, needsUpdate, type UnreleasedNode } from './node-reasons.js';
import type { ReasonContext } from './reason-context.js';

interface ReportContext extends ReasonContext {
  /** The pool has or has had an in-place update. Otherwise no node counts as updated. */
  readonly isUpdatedInPlace: boolean;
  readonly evidence: BlockerEvidence;
}

/** Reports on each node of the pool, and then on those that keep a slot although they are gone. */
export function reportNodes(
  { members, cluster }: NodePool,
  unreleased: readonly UnreleasedNode[],
  reasonContext: ReasonContext,
): readonly NodeReport[] {
  const hasUpdatedNode = members.some(({ updatedAt }) => updatedAt !== undefined);
  const context: ReportContext = {
    ...reasonContext,
    isUpdatedInPlace: reasonContext.isRolling || hasUpdatedNode,
    evidence: createBlockerEvidence(cluster),
  };
  const absent = unreleased.filter(({ name }) => !members.some((member) => member.name === name));

  return [
    ...members.map((member) => reportNode(member, context)),
    ...absent.map(({ name, blocker }) => absentNodeReport(name, blocker)),
  ];
}

function reportNode(member: PoolNode, context: ReportContext): NodeReport {
  const { node, pods, phase } = member;
  const machine = node.metadata?.labels?.[marks.nodeMachineName] ?? '';
  const blocker = explainNodeWait(member, context);
  const isUpdated = context.isUpdatedInPlace && !needsUpdate(member) && !isDegradedOrLost(blocker);
  const notes = isUpdated
    ? []
    : summarizeRisks(findPodRisks(podsToDrain(pods), context.drainFacts()));

  return {
    ...nodeReport(node, { machine, phase, isUpdated, blocker, notes, pods }, context.evidence),
    ...(isTimedOut(member, context) && { isTimedOut: true }),
  };
}
