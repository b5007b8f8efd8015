import { marks } from '@gardener-inplace/api';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { blocked, type Blocker } from '../../objects/blocker.js';
import type { SuccessVerdict } from '../../core/steps/driver.js';
import type { PoolSnapshot } from './snapshot.js';
import { isGrowthOff, templateVersionOf, parseWantedSince } from './template.js';
import type { Member } from './view.js';

/**
 * Checks which template a reported success is for. If the agent records its attempt, the recorded
 * target counts. Gardener's agent records none, so there the node's applied checksum or kubelet
 * version decides.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function judgeSuccess(member: Member, snapshot: PoolSnapshot, now: string): SuccessVerdict {
  const { state, deployment } = member;
  if (state === undefined) return { is: 'unconfirmed' };
  const { attempt, claim } = state.marks;
  const claimed = claim?.target ?? deployment.hash;
  const isApplied = hasExpectedChecksum(member, snapshot);
  const isMatching = isApplied ?? hasExpectedVersion(member, snapshot);
  if (
    attempt?.ended !== undefined &&
    attempt.target === claim?.target &&
    (claim !== undefined || isMatching !== false)
  ) {
    return { is: 'confirmed', target: claimed };
  }
  const isLeftBehind = claim === undefined || isOfEarlierClaim(state.marks);
  // Our agent ends its attempt in the write that reports the result. Otherwise another agent has
  // replaced it, and the checksum decides.
  const isOfAnotherAgent =
    isApplied !== undefined && (attempt?.ended === undefined || isOfEarlierClaim(state.marks));
  if (attempt?.target !== undefined && !isOfAnotherAgent && !(isApplied === true && isLeftBehind)) {
    return { is: 'for another target' };
  }
  if (
    isMatching === true &&
    (claimed === deployment.hash || appliedConfiguration(member, snapshot, now) === 'wanted')
  ) {
    return { is: 'confirmed', target: deployment.hash };
  }
  // Our agent under another orchestrator: the attempt has an end but no target, and nothing
  // contradicts it.
  if (isMatching === undefined && attempt?.ended !== undefined && !isLeftBehind) {
    return { is: 'confirmed', target: claimed };
  }
  const isOutdated =
    claimed === deployment.hash
      ? isMatching === false && wasReportedLongAgo(state.marks, now)
      : isApplied !== true;
  return { is: isOutdated ? 'outdated' : 'unconfirmed' };
}

/**
 * An attempt that ended before this claim may come from a previous agent, and says nothing about
 * this success.
 */
const isOfEarlierClaim = ({ attempt, claim }: NodeMarks): boolean =>
  attempt?.ended !== undefined &&
  claim !== undefined &&
  Date.parse(attempt.ended) < Date.parse(claim.since);

/**
 * How long to wait for template, configuration and applied checksum to agree. Different components
 * write them, and agents report the checksum last.
 */
const settlingMilliseconds = 120_000;

const isLongAgo = (time: string | undefined, now: string): boolean =>
  Date.parse(now) - Date.parse(time ?? '') >= settlingMilliseconds;

/** Without a claim, only the condition shows when a success was reported. */
const wasReportedLongAgo = ({ claim, reason, reasonSince }: NodeMarks, now: string): boolean =>
  claim === undefined && reason === 'UpdateSuccessful' && isLongAgo(reasonSince, now);

/**
 * Whether a node has applied the pool's current agent configuration. Undefined if the snapshot has
 * no expected checksum.
 */
const hasExpectedChecksum = ({ node }: Member, { expected }: PoolSnapshot): boolean | undefined =>
  expected?.checksum === undefined
    ? undefined
    : node?.metadata?.annotations?.[marks.appliedChecksum] === expected.checksum;

const hasExpectedVersion = ({ node }: Member, { expected }: PoolSnapshot): boolean | undefined =>
  expected?.kubeletVersion === undefined
    ? undefined
    : node?.status?.nodeInfo?.kubeletVersion?.replace(/^v/, '') ===
      expected.kubeletVersion.replace(/^v/, '');

/**
 * After this time, a configuration that did not change with the template is assumed to belong to
 * it. gardenlet writes the configuration shortly before the template. A node that has already
 * applied it holds its slot until then.
 */
const unchangedMilliseconds = 10 * 60_000;

/**
 * Whether a node has already applied the pool's configuration, so that its agent would not respond
 * to a ready mark. gardenlet may write that configuration much later than the template: until it
 * changes, or ten minutes have passed, it may be that of the former template.
 */
export function appliedConfiguration(
  member: Member,
  snapshot: PoolSnapshot,
  now: string,
): 'wanted' | 'stale' | 'doubtful' | undefined {
  if (!isUpToDate(member, snapshot)) return undefined;
  const isOfTemplate = isConfigurationOfTemplate(member, snapshot, now);
  if (isOfTemplate === undefined) return 'doubtful';
  return isOfTemplate ? 'wanted' : 'stale';
}

export const whyUnconfirmed = ({ expected }: PoolSnapshot): Blocker =>
  expected === undefined
    ? blocked(
        'UNCONFIRMED',
        "its success cannot be confirmed without the Secret that holds the pool's configuration",
        {
          help: 'check that the Secret exists and is readable',
        },
      )
    : blocked('UNCONFIRMED', 'it reported success but does not look updated yet');

/**
 * Whether the pool's configuration belongs to the current template. False if it is too early to
 * say. Undefined if the node runs another Kubernetes version than the template's, so that waiting
 * will not settle it.
 */
function isConfigurationOfTemplate(
  { deployment, node }: Member,
  { expected }: PoolSnapshot,
  now: string,
): boolean | undefined {
  const { newSet, object } = deployment;
  const wanted = newSet === undefined || isGrowthOff(newSet) ? undefined : parseWantedSince(newSet);
  if (wanted === undefined) return false;
  const age = Date.parse(now) - Date.parse(wanted.since);
  const isChanged = wanted.checksum !== undefined && wanted.checksum !== expected?.checksum;
  if (age < (isChanged ? settlingMilliseconds : unchangedMilliseconds)) return false;
  const version = templateVersionOf(object);
  const runs = node?.status?.nodeInfo?.kubeletVersion;
  return version === undefined || runs === undefined || plainVersion(version) === plainVersion(runs)
    ? true
    : undefined;
}

const plainVersion = (version: string): string => version.replace(/^v/, '').replace(/[-+].*$/, '');

/**
 * Whether a node runs the configuration that the pool's agents follow. An attempt at another one
 * that ended may have left it half done.
 */
function isUpToDate(member: Member, snapshot: PoolSnapshot): boolean {
  const tried = member.state?.marks.attempt?.checksum;
  return (
    hasExpectedChecksum(member, snapshot) === true &&
    (tried === undefined || tried === snapshot.expected?.checksum)
  );
}
