import { marks, type ObjectMeta } from '@gardener-inplace/api';
import type { NodeMarks } from '../../node/marks.js';
import { readableMetadata } from '../../objects/read.js';
import type { PoolSnapshot } from './snapshot.js';
import { isGrowthOff, wantedOf } from './template.js';
import type { Member } from './view.js';

/** The verdict on a success that a node reports. */
export type Success =
  /** The node reached the template with this hash. */
  | { readonly is: 'confirmed'; readonly target: string }
  /** The agent recorded a target other than the claimed one. */
  | { readonly is: 'for another target' }
  /** The success appears to be for a template that is no longer current. */
  | { readonly is: 'outdated' }
  /** There is no evidence yet. */
  | { readonly is: 'unconfirmed' };

/**
 * Checks which template a reported success is for. If the agent records its attempt, the recorded target counts. Gardener's agent records
 * none, so there the node's applied checksum or kubelet version decides.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function judgeSuccess(member: Member, snapshot: PoolSnapshot, now: string): Success {
  const { state, deployment } = member;
  if (state === undefined) return { is: 'unconfirmed' };
  const { attempt, claim } = state.marks;
  const claimed = claim?.target ?? deployment.hash;
  const isApplied = hasExpectedChecksum(member, snapshot);
  const isMatching = isApplied ?? hasExpectedVersion(member, snapshot);
  if (attempt?.ended !== undefined && attempt.target === claim?.target && (claim !== undefined || isMatching !== false))
    return { is: 'confirmed', target: claimed };
  const isLeftBehind = claim === undefined || isOfEarlierClaim(state.marks);
  // Our agent ends its attempt in the write that reports the result. Otherwise another agent has replaced it, and the checksum decides.
  const isOfAnotherAgent = isApplied !== undefined && (attempt?.ended === undefined || isOfEarlierClaim(state.marks));
  if (attempt?.target !== undefined && !isOfAnotherAgent && !(isApplied === true && isLeftBehind)) return { is: 'for another target' };
  if (isMatching === true && (claimed === deployment.hash || hasWantedConfiguration(member, snapshot, now)))
    return { is: 'confirmed', target: deployment.hash };
  // Our agent under another orchestrator: the attempt has an end but no target, and nothing contradicts it.
  if (isMatching === undefined && attempt?.ended !== undefined && !isLeftBehind) return { is: 'confirmed', target: claimed };
  const isOutdated = claimed === deployment.hash ? isMatching === false && wasReportedLongAgo(state.marks, now) : isApplied !== true;
  return { is: isOutdated ? 'outdated' : 'unconfirmed' };
}

/** An attempt that ended before this claim may come from a previous agent, and says nothing about this success. */
const isOfEarlierClaim = ({ attempt, claim }: NodeMarks): boolean =>
  attempt?.ended !== undefined && claim !== undefined && Date.parse(attempt.ended) < Date.parse(claim.since);

/**
 * How long to wait for template, configuration and applied checksum to agree. Different components write them, and agents report the
 * checksum last.
 */
const settlingMilliseconds = 120_000;

const isLongAgo = (time: string | undefined, now: string): boolean => Date.parse(now) - Date.parse(time ?? '') >= settlingMilliseconds;

/** Without a claim, only the condition shows when a success was reported. */
const wasReportedLongAgo = ({ claim, reason, reasonSince }: NodeMarks, now: string): boolean =>
  claim === undefined && reason === 'UpdateSuccessful' && isLongAgo(reasonSince, now);

/** Whether a node has applied the pool's current agent configuration. Undefined if the snapshot has no expected checksum. */
const hasExpectedChecksum = ({ node }: Member, { expected }: PoolSnapshot): boolean | undefined =>
  expected?.checksum === undefined ? undefined : node?.metadata?.annotations?.[marks.appliedChecksum] === expected.checksum;

const hasExpectedVersion = ({ node }: Member, { expected }: PoolSnapshot): boolean | undefined =>
  expected?.kubeletVersion === undefined
    ? undefined
    : node?.status?.nodeInfo?.kubeletVersion?.replace(/^v/, '') === expected.kubeletVersion.replace(/^v/, '');

/**
 * After this time, a configuration that did not change with the template is assumed to belong to it. gardenlet writes the configuration
 * shortly before the template. A node that has already applied it holds its slot until then.
 */
const unchangedMilliseconds = 10 * 60_000;

/**
 * Whether a node already has the configuration of the current template, so that its agent would never report a result. Another component
 * writes the configuration, possibly long after the template. So this is false until the configuration has changed or ten minutes have
 * passed.
 */
export const hasWantedConfiguration = (member: Member, snapshot: PoolSnapshot, now: string): boolean =>
  isUpToDate(member, snapshot) && isConfigurationOfTemplate(member, snapshot, now) === true;

/** Whether the agent cannot report yet, because the pool's configuration may still be that of the previous template. */
export const isConfigurationAwaited = (member: Member, snapshot: PoolSnapshot, now: string): boolean =>
  isUpToDate(member, snapshot) && isConfigurationOfTemplate(member, snapshot, now) === false;

/**
 * Whether the pool's configuration belongs to the current template. False if it is too early to say. Undefined if the node runs another
 * Kubernetes version than the template's, so that waiting will not settle it.
 */
function isConfigurationOfTemplate({ deployment, node }: Member, { expected }: PoolSnapshot, now: string): boolean | undefined {
  const { newSet, object } = deployment;
  const wanted = newSet === undefined || isGrowthOff(newSet) ? undefined : wantedOf(newSet);
  if (wanted === undefined) return false;
  const age = Date.parse(now) - Date.parse(wanted.since);
  const isChanged = wanted.checksum !== undefined && wanted.checksum !== expected?.checksum;
  if (age < (isChanged ? settlingMilliseconds : unchangedMilliseconds)) return false;
  const template = object.spec.template.spec.nodeTemplate as { readonly metadata?: ObjectMeta } | undefined;
  const version = readableMetadata(template).labels?.[marks.kubernetesVersion];
  const runs = node?.status?.nodeInfo?.kubeletVersion;
  return version === undefined || runs === undefined || plainVersion(version) === plainVersion(runs) ? true : undefined;
}

const plainVersion = (version: string): string => version.replace(/^v/, '').replace(/[-+].*$/, '');

/** Whether a node runs the pool's current agent configuration. An attempt at another configuration may have left it half changed. */
export function isUpToDate(member: Member, snapshot: PoolSnapshot): boolean {
  const tried = member.state?.marks.attempt?.checksum;
  return hasExpectedChecksum(member, snapshot) === true && (tried === undefined || tried === snapshot.expected?.checksum);
}
