// Decides whether to believe the success that a node's agent has reported, and for which template.
// Our agent records its attempt on the Node. Gardener's agent records none, so its success can only
// be checked against the checksum and the kubelet version that the pool expects.
import type { NodeMarks } from '@gardener-inplace/node-state';
import { blocked, type Blocker } from '../../objects/blocker.js';
import type { SuccessVerdict } from '../../core/steps/driver.js';
import {
  hasExpectedChecksum,
  judgeAppliedConfiguration,
  settlingMilliseconds,
} from './agent-configuration.js';
import type { PoolSnapshot } from './snapshot.js';
import type { Member } from './view.js';

/** What a node shows about the success that its agent has reported. */
interface SuccessEvidence {
  readonly marks: NodeMarks;
  /** Whether the node has applied the expected checksum. Undefined if none is expected. */
  readonly hasChecksum: boolean | undefined;
  /**
   * Whether the node has the expected checksum or, if none is expected, the expected kubelet
   * version. Undefined if neither is expected.
   */
  readonly looksUpdated: boolean | undefined;
}

/**
 * Checks which template a reported success is for. The agent's recorded attempt decides if it can.
 * Otherwise, the node has to look updated.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function judgeSuccess(member: Member, snapshot: PoolSnapshot, now: string): SuccessVerdict {
  if (member.state === undefined) return { is: 'unconfirmed' };

  const { marks } = member.state;
  const hasChecksum = hasExpectedChecksum(member, snapshot);
  const looksUpdated = hasChecksum ?? hasExpectedKubeletVersion(member, snapshot);
  const evidence: SuccessEvidence = { marks, hasChecksum, looksUpdated };
  const currentTarget = member.deployment.hash;
  const claimedTarget = marks.claim?.target ?? currentTarget;

  if (isConfirmedByAttempt(evidence)) return { is: 'confirmed', target: claimedTarget };
  if (isRefutedByAttempt(evidence)) return { is: 'for another target' };
  if (claimedTarget === currentTarget) return judgeForCurrentTarget(evidence, currentTarget, now);

  // The template has changed since the claim, and the agent may have applied the new one. `wanted`
  // means that the node has the pool's configuration, and that this belongs to the new template.
  if (judgeAppliedConfiguration(member, snapshot, now) === 'wanted') {
    return { is: 'confirmed', target: currentTarget };
  }

  // With the pool's checksum, the node may yet turn out to have the new template.
  return { is: hasChecksum === true ? 'unconfirmed' : 'outdated' };
}

/** Returns undefined if the snapshot has no expected kubelet version. */
function hasExpectedKubeletVersion(
  { node }: Member,
  { expected }: PoolSnapshot,
): boolean | undefined {
  if (expected?.kubeletVersion === undefined) return undefined;

  const runningVersion = node?.status?.nodeInfo?.kubeletVersion;
  return runningVersion?.replace(/^v/, '') === expected.kubeletVersion.replace(/^v/, '');
}

/** Whether the agent has recorded a finished attempt that stands for the claimed target. */
function isConfirmedByAttempt({ marks, looksUpdated }: SuccessEvidence): boolean {
  const { attempt, claim } = marks;
  if (attempt?.ended === undefined) return false;

  // Under another orchestrator, such as machine-controller-manager, our agent records an attempt
  // without a target. That attempt counts if it belongs to this claim, and the pool expects neither
  // a checksum nor a kubelet version to check the node against.
  const isOnlyEvidence = attempt.target === undefined && looksUpdated === undefined;
  if (isOnlyEvidence && !isAttemptLeftOver(marks)) return true;

  // The attempt must name the claim's target. Without a claim it must name none, and the node must
  // not look old.
  const isUnclaimedAndLooksOld = claim === undefined && looksUpdated === false;
  return attempt.target === claim?.target && !isUnclaimedAndLooksOld;
}

/**
 * Whether the agent's attempt shows that the success is for another update, as when it names
 * target A and the claim is for B. Call this only after `isConfirmedByAttempt` has returned false.
 * Any attempt that names a target then refutes the success, unless the checksum can decide instead.
 */
function isRefutedByAttempt({ marks, hasChecksum }: SuccessEvidence): boolean {
  const { attempt } = marks;
  if (attempt?.target === undefined) return false;
  if (hasChecksum === undefined) return true;

  // Our agent ends its attempt in the write that reports the result. If this update has no such
  // end, another agent has replaced ours, and the checksum decides.
  const isFromAnotherAgent = attempt.ended === undefined || hasAttemptEndedBeforeClaim(marks);
  if (isFromAnotherAgent) return false;

  // Without a claim, the attempt may be from an earlier update, and a matching checksum wins.
  const isOutweighed = hasChecksum && marks.claim === undefined;
  return !isOutweighed;
}

/** Whether the attempt may be from an earlier update. */
function isAttemptLeftOver(marks: NodeMarks): boolean {
  return marks.claim === undefined || hasAttemptEndedBeforeClaim(marks);
}

/** Such an attempt may come from a previous agent, and says nothing about this success. */
function hasAttemptEndedBeforeClaim({ attempt, claim }: NodeMarks): boolean {
  if (attempt?.ended === undefined || claim === undefined) return false;
  return Date.parse(attempt.ended) < Date.parse(claim.since);
}

/**
 * Judges by how the node looks. A node that still looks old stays unconfirmed. If it has no claim,
 * its success is outdated after `settlingMilliseconds`.
 */
function judgeForCurrentTarget(
  { marks, looksUpdated }: SuccessEvidence,
  target: string,
  now: string,
): SuccessVerdict {
  if (looksUpdated === true) return { is: 'confirmed', target };
  if (looksUpdated === false && isOldUnclaimedSuccess(marks, now)) return { is: 'outdated' };
  return { is: 'unconfirmed' };
}

/** Without a claim, only the Node's condition shows when a success was reported. */
function isOldUnclaimedSuccess({ claim, reason, reasonSince }: NodeMarks, now: string): boolean {
  if (claim !== undefined || reason !== 'UpdateSuccessful') return false;
  return Date.parse(now) - Date.parse(reasonSince ?? '') >= settlingMilliseconds;
}

/** Explains the verdict `unconfirmed` to users. */
export function whyUnconfirmed({ expected }: PoolSnapshot): Blocker {
  if (expected !== undefined) {
    return blocked('UNCONFIRMED', 'it reported success but does not look updated yet');
  }
  return blocked(
    'UNCONFIRMED',
    "its success cannot be confirmed without the Secret that holds the pool's configuration",
    { help: 'check that the Secret exists and is readable' },
  );
}
