// Formats the versions that nodes and pools run, and the versions that they are updated to.
import type { NodeReport, PoolReport } from '@gardener-inplace/rollout';
import type { ConfiguredVersions } from '../pools/cluster-objects.js';
import type { ReportedPool } from '../pools/pool.js';

type Versions = NonNullable<PoolReport['versions']>;
type Component = keyof Versions;
type VersionChange = Versions[Component];

export const unknownPlaceholder = '<unknown>';

const components = ['kubelet', 'os'] as const;
const labels: Readonly<Record<Component, string>> = { kubelet: 'kubelet', os: 'OS' };

/**
 * Puts a label before the text of each component, and leaves out the components without one.
 *
 * @example ['kubelet 1.35.4 -> 1.36.2', 'OS Garden Linux 1592.4']
 */
export function versionPhrases(
  describe: (component: Component) => string | undefined,
): readonly string[] {
  const phrases: string[] = [];
  for (const component of components) {
    const text = describe(component);
    if (text !== undefined) phrases.push(`${labels[component]} ${text}`);
  }
  return phrases;
}

/**
 * Formats a pool's change of version. If none is known, it lists the versions that the nodes run,
 * unless a pending update may be about to change them.
 */
export function poolVersionText(
  { target, report: { versions, nodes } }: ReportedPool,
  component: Component,
): string | undefined {
  const change = changeText(versions?.[component]);
  if (change !== undefined) return change;

  // The update of a pool that names its own target need not change any version.
  const mayChange = target === undefined && nodes.some(({ phase }) => phase !== 'Idle');
  return mayChange ? undefined : listRunningVersions(nodes, component);
}

/** Formats the version that a node runs, and the next version if the node needs an update. */
export function nodeVersionText(
  { versions, isUpdated, phase }: NodeReport,
  { target, report }: ReportedPool,
  component: Component,
): string | undefined {
  const running = versions?.[component];
  if (running === undefined) return undefined;

  const to = report.versions?.[component].to;
  const mayKeepVersion = target !== undefined && to === undefined;
  const needsNoUpdate = isUpdated || phase === 'Idle' || phase === 'Succeeded';
  return mayKeepVersion || needsNoUpdate ? running : changeText({ from: [running], to });
}

/** Lists the kernels that the nodes run. Returns undefined if no node reports one. */
export const kernelsText = (nodes: readonly NodeReport[]): string | undefined =>
  listRunningVersions(nodes, 'kernel');

/**
 * Formats a change as `1.35.4 -> 1.36.2`, or as one version if that stays. Returns undefined if
 * nothing is known.
 */
export function changeText({ from, to }: VersionChange = { from: [] }): string | undefined {
  const oldVersions = from.filter((version) => version !== to);
  const [first] = oldVersions;
  if (first === undefined) return to;

  const newVersion = to === undefined ? unknownPlaceholder : withoutRepeatedName(to, first);
  return `${listVersions(oldVersions)} -> ${newVersion}`;
}

function listRunningVersions(
  nodes: readonly NodeReport[],
  component: Component | 'kernel',
): string | undefined {
  const versions = nodes
    .map((node) => node.versions?.[component])
    .filter((version) => version !== undefined);
  return versions.length === 0 ? undefined : listVersions([...new Set(versions)].sort());
}

/** Lists one or two versions, as in `1.35.3, 1.35.4`. More become `1.35.2 and 2 more`. */
function listVersions([first = '', ...others]: readonly string[]): string {
  if (others.length > 1) return `${first} and ${others.length} more`;
  return [first, ...others.map((version) => withoutRepeatedName(version, first))].join(', ');
}

/** Matches "Garden Linux " in "Garden Linux 1592.1". */
const nameBeforeNumber = /^\D* (?=\d)/;

/** Names an operating system only once, as in `Garden Linux 1592.1 -> 1592.4`. */
function withoutRepeatedName(version: string, earlierVersion: string): string {
  const name = nameBeforeNumber.exec(earlierVersion)?.[0] ?? '';
  const number = version.slice(name.length);
  return version.startsWith(name) && /^\d/.test(number) ? number : version;
}

/** Fills in the configured versions as targets where no node shows a target yet. */
export function withConfiguredTarget<Report extends Pick<PoolReport, 'versions'>>(
  report: Report,
  configured?: ConfiguredVersions,
): Report {
  const { versions } = report;
  if (versions === undefined || configured === undefined) return report;

  const kubelet = withDefaultTarget(versions.kubelet, configured.kubelet);
  const os = withDefaultTarget(versions.os, configured.os);
  return { ...report, versions: { kubelet, os } };
}

function withDefaultTarget(change: VersionChange, configured: string | undefined): VersionChange {
  const { from, to = configured } = change;
  if (to === undefined) return { from };

  // A node with `Garden Linux 1592.4` already runs `1592.4.0`. The node's spelling is used then, so
  // that the two are not shown as a change.
  const number = withoutTrailingZeros(to);
  const running = from.find((text) => text.split(' ').map(withoutTrailingZeros).includes(number));
  return { from, to: running ?? to };
}

const withoutTrailingZeros = (version: string): string => version.replace(/(\.0)+$/, '');

/**
 * Drops the changes whose target is unknown, because the update of an InPlacePool need not change
 * any version.
 */
export function knownChanges({ kubelet, os }: Versions): Versions {
  const keepIfKnown = (change: VersionChange): VersionChange =>
    change.to === undefined ? { from: [] } : change;
  return { kubelet: keepIfKnown(kubelet), os: keepIfKnown(os) };
}
