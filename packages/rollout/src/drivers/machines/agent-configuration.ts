// Decides whether a node has already applied the configuration of its pool's agents, and whether
// that configuration belongs to the current template. gardenlet writes the two separately.
import { marks } from '@gardener-inplace/api';
import { minute } from '../../objects/time.js';
import type { PoolSnapshot } from './snapshot.js';
import { isScaleUpDisabled, parseWantedSince, templateVersionOf } from './template.js';
import type { DeploymentView, Member } from './view.js';

/**
 * How long to wait for template, configuration and applied checksum to agree. Different components
 * write them, and agents report the checksum last.
 */
export const settlingMilliseconds = 2 * minute;

/**
 * After this time, a configuration that did not change with the template is assumed to belong to
 * it, because gardenlet usually writes the configuration shortly before the template. A node that
 * has already applied that configuration holds its slot until then.
 */
const unchangedConfigurationMilliseconds = 10 * minute;

/** How the configuration that a node has applied relates to the current template. */
type AppliedConfiguration =
  /** The configuration belongs to the current template. */
  | 'wanted'
  /** The configuration may still be that of the former template. */
  | 'stale'
  /**
   * It has had time to follow the template, but the node runs another Kubernetes version than the
   * template's. Waiting will not help.
   */
  | 'doubtful';

/**
 * Judges a node that has already applied the pool's configuration, and whose agent would therefore
 * not respond to a ready mark. Returns undefined for any other node.
 */
export function judgeAppliedConfiguration(
  member: Member,
  snapshot: PoolSnapshot,
  now: string,
): AppliedConfiguration | undefined {
  if (!runsPoolConfiguration(member, snapshot)) return undefined;
  if (mayBeOfFormerTemplate(member.deployment, snapshot, now)) return 'stale';
  return runsOtherKubernetesVersion(member) ? 'doubtful' : 'wanted';
}

function runsPoolConfiguration(member: Member, snapshot: PoolSnapshot): boolean {
  if (hasExpectedChecksum(member, snapshot) !== true) return false;

  // An attempt at another configuration may have left the node half updated.
  const attemptedChecksum = member.state?.marks.attempt?.checksum;
  return attemptedChecksum === undefined || attemptedChecksum === snapshot.expected?.checksum;
}

/**
 * Whether a node has applied the pool's current agent configuration. Returns undefined if the
 * snapshot has no expected checksum.
 */
export function hasExpectedChecksum(
  { node }: Member,
  { expected }: PoolSnapshot,
): boolean | undefined {
  if (expected?.checksum === undefined) return undefined;
  return node?.metadata?.annotations?.[marks.appliedChecksum] === expected.checksum;
}

/**
 * Whether it is too early to say that the pool's configuration belongs to the current template.
 * gardenlet may also write the configuration much later than the template.
 */
function mayBeOfFormerTemplate(
  { newSet }: DeploymentView,
  { expected }: PoolSnapshot,
  now: string,
): boolean {
  // The template has changed, and its set has yet to be created, or to be enabled again.
  if (newSet === undefined || isScaleUpDisabled(newSet)) return true;

  const wanted = parseWantedSince(newSet);
  if (wanted === undefined) return true;

  // The set records when its template became the current one, and the configuration's checksum at
  // that time. If the checksum is another one now, the new configuration has arrived since.
  const hasChanged = wanted.checksum !== undefined && wanted.checksum !== expected?.checksum;
  const waitMilliseconds = hasChanged ? settlingMilliseconds : unchangedConfigurationMilliseconds;
  return Date.parse(now) - Date.parse(wanted.since) < waitMilliseconds;
}

function runsOtherKubernetesVersion({ deployment, node }: Member): boolean {
  const templateVersion = templateVersionOf(deployment.object);
  const kubeletVersion = node?.status?.nodeInfo?.kubeletVersion;
  if (templateVersion === undefined || kubeletVersion === undefined) return false;

  return plainVersion(templateVersion) !== plainVersion(kubeletVersion);
}

/** Turns `v1.36.2-gke.1` into `1.36.2`. */
function plainVersion(version: string): string {
  return version.replace(/^v/, '').replace(/[-+].*$/, '');
}
