import type { NodeReport, PoolReport } from '@gardener-inplace/rollout';
import type { ConfiguredVersions } from '../pools/find-pool.js';
import type { ReportedPool } from '../pools/pool.js';

type Versions = NonNullable<PoolReport['versions']>;
type VersionedComponent = keyof Versions;

export const unknown = '<unknown>';

const labels: Readonly<Record<VersionedComponent, string>> = { kubelet: 'kubelet', os: 'OS' };
const parts = ['kubelet', 'os'] as const;

/** Fills in the targets that no node shows yet. */
export function withConfiguredTarget<Report extends Pick<PoolReport, 'versions'>>(
  report: Report,
  configured?: ConfiguredVersions,
): Report {
  const { versions } = report;
  if (versions === undefined || configured === undefined) return report;
  const bare = (version: string): string => version.replace(/(\.0)+$/, '');
  const change = (part: VersionedComponent): Versions[VersionedComponent] => {
    const { from, to = configured[part] } = versions[part];
    // `1592.4.0` is what a node with `Garden Linux 1592.4` runs already.
    return to === undefined
      ? { from }
      : { from, to: from.find((each) => each.split(' ').map(bare).includes(bare(to))) ?? to };
  };
  return { ...report, versions: { kubelet: change('kubelet'), os: change('os') } };
}

/** `1.35.4 -> 1.36.2`, or one version if it stays. Undefined if nothing is known. */
export function changeText(
  { from, to }: Versions[VersionedComponent] = { from: [] },
): string | undefined {
  const old = from.filter((version) => version !== to);
  const [first] = old;
  if (first === undefined) return to;
  return `${listText(old)} -> ${to === undefined ? unknown : withoutName(to, first)}`;
}

function listText([first = '', ...others]: readonly string[]): string {
  return others.length > 1
    ? `${first} and ${others.length} more`
    : [first, ...others.map((each) => withoutName(each, first))].join(', ');
}

/** An operating system is named once: `Garden Linux 1592.1 -> 1592.4`. */
function withoutName(version: string, earlier: string): string {
  const [name = ''] = /^\D* (?=\d)/.exec(earlier) ?? [];
  return version.startsWith(name) && /^\d/.test(version.slice(name.length))
    ? version.slice(name.length)
    : version;
}

/**
 * What to show for a pool. Without a pending update, or if that need not change the version, it is
 * what the nodes run.
 */
export function poolVersionText(
  { target, report: { versions, nodes } }: ReportedPool,
  part: VersionedComponent,
): string | undefined {
  const isPending = target === undefined && nodes.some(({ phase }) => phase !== 'Idle');
  const running = [...new Set(nodes.flatMap((node) => node.versions?.[part] ?? []))].sort();
  return (
    changeText(versions?.[part]) ??
    (isPending || running.length === 0 ? undefined : listText(running))
  );
}

/** The kernels that the nodes run; undefined if none reports one. */
export function kernelsText(nodes: readonly NodeReport[]): string | undefined {
  const running = [...new Set(nodes.flatMap(({ versions }) => versions?.kernel ?? []))].sort();
  return running.length === 0 ? undefined : listText(running);
}

/**
 * The update of an InPlacePool need not change any version, so one without a known target is left
 * out.
 */
export function knownChanges({ kubelet, os }: Versions): Versions {
  const known = (change: Versions[VersionedComponent]): Versions[VersionedComponent] =>
    change.to === undefined ? { from: [] } : change;
  return { kubelet: known(kubelet), os: known(os) };
}

/** `kubelet 1.35.4 -> 1.36.2` and the same for the operating system, as far as they are known. */
export const versionPhrases = (
  textOf: (part: VersionedComponent) => string | undefined,
): readonly string[] =>
  parts.flatMap((part) => {
    const text = textOf(part);
    return text === undefined ? [] : [`${labels[part]} ${text}`];
  });

/** What a node runs, and what it is to run if it needs an update. */
export function nodeVersionText(
  { versions, isUpdated, phase }: NodeReport,
  { target, report }: ReportedPool,
  part: VersionedComponent,
): string | undefined {
  const runs = versions?.[part];
  const to = report.versions?.[part].to;
  if (runs === undefined || (target !== undefined && to === undefined)) return runs;
  return isUpdated || phase === 'Idle' || phase === 'Succeeded'
    ? runs
    : changeText({ from: [runs], to });
}
