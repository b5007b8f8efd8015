import { marks, type ObjectMeta } from '@gardener-inplace/api';
import type { NodeMarks } from '../../node/marks.js';
import { readableMetadata } from '../../objects/read.js';
import type { PoolSnapshot } from './snapshot.js';
import { isGrowthOff, wantedOf } from './template.js';
import type { Member } from './view.js';

/** What a node's success is worth. */
export type Success =
  /** The node reached the template with this hash. */
  | { readonly is: 'confirmed'; readonly target: string }
  /** Its agent recorded that it updated the node to something else than was claimed. */
  | { readonly is: 'for another target' }
  /** It was for a template that is not wanted any more, as far as can be told. */
  | { readonly is: 'outdated' }
  /** Nothing tells yet. */
  | { readonly is: 'unconfirmed' };

/**
 * Judges a success. An agent that records its attempt is believed for the target it recorded; of one that records none, as Gardener's, only
 * what the node has applied tells.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function judgeSuccess(member: Member, snapshot: PoolSnapshot, now: string): Success {
  const { state, deployment } = member;
  if (state === undefined) return { is: 'unconfirmed' };
  const { attempt, claim } = state.marks;
  const claimed = claim?.target ?? deployment.hash;
  const isApplied = hasExpectedChecksum(member, snapshot);
  const looks = isApplied ?? hasExpectedVersion(member, snapshot);
  if (attempt?.ended !== undefined && attempt.target === claim?.target && (claim !== undefined || looks !== false))
    return { is: 'confirmed', target: claimed };
  const isLeftBehind = claim === undefined || isOfEarlierClaim(state.marks);
  // Our agent ends its attempt in the write that reports the result. Otherwise another agent has replaced it, and the checksum decides.
  const isOfAnotherAgent = isApplied !== undefined && (attempt?.ended === undefined || isOfEarlierClaim(state.marks));
  if (attempt?.target !== undefined && !isOfAnotherAgent && !(isApplied === true && isLeftBehind)) return { is: 'for another target' };
  if (looks === true && (claimed === deployment.hash || hasWantedConfiguration(member, snapshot, now)))
    return { is: 'confirmed', target: deployment.hash };
  // Our agent under another orchestrator: it recorded its end but no target, and nothing contradicts it.
  if (looks === undefined && attempt?.ended !== undefined && !isLeftBehind) return { is: 'confirmed', target: claimed };
  const isOutdated = claimed === deployment.hash ? looks === false && isToldLongAgo(state.marks, now) : isApplied !== true;
  return { is: isOutdated ? 'outdated' : 'unconfirmed' };
}

/** An earlier agent of the node may have recorded an attempt; it says nothing about this success. */
const isOfEarlierClaim = ({ attempt, claim }: NodeMarks): boolean =>
  attempt?.ended !== undefined && claim !== undefined && Date.parse(attempt.ended) < Date.parse(claim.since);

/** Templates and the configurations that come with them are written by different components, and agents say what they applied last. */
const settlingMilliseconds = 120_000;

const isLongAgo = (time: string | undefined, now: string): boolean => Date.parse(now) - Date.parse(time ?? '') >= settlingMilliseconds;

/** Without a claim nothing but the condition tells when a success was reported. */
const isToldLongAgo = ({ claim, reason, reasonSince }: NodeMarks, now: string): boolean =>
  claim === undefined && reason === 'UpdateSuccessful' && isLongAgo(reasonSince, now);

/** Whether a node applied the configuration that the pool's agents follow; undefined where nobody told which one that is. */
const hasExpectedChecksum = ({ node }: Member, { expected }: PoolSnapshot): boolean | undefined =>
  expected?.checksum === undefined ? undefined : node?.metadata?.annotations?.[marks.appliedChecksum] === expected.checksum;

const hasExpectedVersion = ({ node }: Member, { expected }: PoolSnapshot): boolean | undefined =>
  expected?.kubeletVersion === undefined
    ? undefined
    : node?.status?.nodeInfo?.kubeletVersion?.replace(/^v/, '') === expected.kubeletVersion.replace(/^v/, '');

/**
 * After so long a configuration that did not change with the template is taken for the one that belongs to it. gardenlet writes it shortly
 * before the template, and every node that has it already holds its slot until then.
 */
const unchangedMilliseconds = 10 * 60_000;

/**
 * Whether a node applied already what the wanted template asks for, so that an order would never be answered. The configuration comes from
 * another component, maybe much later than the template: until it changes, or ten minutes have passed, nodes are asked.
 */
export const hasWantedConfiguration = (member: Member, snapshot: PoolSnapshot, now: string): boolean =>
  isUpToDate(member, snapshot) && isConfigurationOfTemplate(member, snapshot, now) === true;

/** Whether a node's agent can't answer yet, as the configuration that it follows may still be that of the former template. */
export const isConfigurationAwaited = (member: Member, snapshot: PoolSnapshot, now: string): boolean =>
  isUpToDate(member, snapshot) && isConfigurationOfTemplate(member, snapshot, now) === false;

/** Undefined where nothing will tell. */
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

/** Whether a node runs the configuration that the pool's agents follow. An attempt at another one that ended may have left it half done. */
export function isUpToDate(member: Member, snapshot: PoolSnapshot): boolean {
  const tried = member.state?.marks.attempt?.checksum;
  return hasExpectedChecksum(member, snapshot) === true && (tried === undefined || tried === snapshot.expected?.checksum);
}
