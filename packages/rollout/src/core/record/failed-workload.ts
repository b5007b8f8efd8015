// A workload that has failed on updated nodes, as the record stores it. The entry begins as a clock
// that adds up the failures, and becomes a stop after five minutes of them, or when one pod counts
// as failed. A stop blocks the version, and may lapse into a warning.
import { amount, flag, list, moment, object, text } from '@gardener-inplace/node-state/internal';
import { enumShape, recent } from './shapes.js';

/**
 * A workload that was healthy before, has failed on updated nodes, and has not run on one since.
 * Times are RFC 3339 unless a field says otherwise.
 *
 * An entry is in one of three states, and never has both `stands` and `lapsedAt`:
 *
 * 1. Counting (neither field): `failedFor` and `failingSince` add up for how long it has failed.
 * 2. A stop (`stands`): it blocks the version.
 * 3. A warning (`lapsedAt`): the stop has lapsed. It can become a stop again.
 *
 * `observe/failed-workloads.ts` creates the entry, and `observe/workload-failure.ts` brings it up
 * to date in every plan, unless a user has accepted the workload or its stop has lapsed.
 * `observe/failed-workloads.ts` also makes the changes for a new target, and `observe/lapse.ts`
 * those for a lapse. A field names any other file that writes it.
 */
export interface FailedWorkload {
  // What has failed. These fields stay for as long as the entry.

  /** The kind as users know it, such as `Deployment`. */
  readonly kind: string;
  /** The name as users know it, such as `apps/shop`. */
  readonly name: string;
  /**
   * The stable name, which a pod's replacement has too: that of its ReplicaSet, or of the pod of a
   * StatefulSet. `mayChange` also takes this name.
   */
  readonly lastingName: string;
  /** The template key: a hash of the template that failed. */
  readonly witness: string;
  /**
   * The kind of problem. `fails`: it crashed or did not start. `unready`: it ran, but was not
   * ready.
   */
  readonly trouble: 'fails' | 'unready';
  /** The first problem that was seen, as a phrase for messages. */
  readonly seen: string;
  /** When that problem was seen. */
  readonly seenAt: string;

  // How it is doing.

  /**
   * Up to ten nodes on which it has failed. They need not exist any more.
   * `observe/failed-workloads.ts` adds them, and removes a node when a user accepts it.
   */
  readonly nodes: readonly string[];
  /** Since when it fails now. Removed while no pod fails, and when the entry becomes a stop. */
  readonly failingSince?: string | undefined;
  /** The milliseconds of its earlier failures, added up. Removed when it becomes a stop. */
  readonly failedFor?: number | undefined;
  /** Since when it runs on an updated node, and fails on none. Removed when that is not so. */
  readonly wellSince?: string | undefined;
  /** The pool has a new target. Removed when the workload fails on that target too. */
  readonly hasNewTarget?: boolean | undefined;

  // The stop. An entry has none of these fields before it becomes one.

  /**
   * The workload blocks the version, unless a user has accepted it. Removed when the stop lapses.
   */
  readonly stands?: boolean | undefined;
  /** The versions on which it has failed. `observe/later-versions.ts` writes them. */
  readonly accused?: FailedVersions | undefined;
  /**
   * Since when the stop has waited for a fix. Removed while a fix is under way, by a new target,
   * and when the stop lapses.
   */
  readonly unattendedSince?: string | undefined;
  /**
   * How many nodes have been drained to try the workload. `proof/canaries.ts` counts them. Removed
   * with `unattendedSince`, and when a host has been updated that may have the fix.
   */
  readonly trials?: number | undefined;
  /**
   * The notifications that have been sent about the stop. `gates/stop-alerts.ts` adds them. Removed
   * with `unattendedSince`.
   */
  readonly notified?: readonly string[] | undefined;
  /**
   * Hashes of up to ten pods that have failed. `observe/unaffected-pods.ts` writes them. Removed by
   * a new target.
   */
  readonly failedPods?: readonly string[] | undefined;
  /**
   * When the newest unaffected pod was created, in milliseconds. That is a pod which stayed Ready
   * beside the failed ones. Written and removed together with `failedPods`.
   */
  readonly bystandersUntil?: number | undefined;
  /**
   * Since when the workload cannot be tried, because it has no pod or fails on old nodes too. The
   * seven days until the lapse count from here. Removed when it can be tried again.
   */
  readonly goneSince?: string | undefined;
  /**
   * Since when the stop is only a warning. `observe/lapse.ts` sets this, and removes it if a
   * version on which the workload failed comes back.
   */
  readonly lapsedAt?: string | undefined;
}

/** What distinguishes the versions on which a workload has failed from later ones. */
export interface FailedVersions {
  /** Hashes of the versions that the pool asked for. The oldest are removed beyond 20. */
  readonly targets: readonly string[];
  /** Hashes of the kernels that the nodes reported. The oldest are removed beyond 20. */
  readonly kernels: readonly string[];
  /** The updates that began up to this time may have brought such a version, in milliseconds. */
  readonly until: number;
  /**
   * A host that had such a version has been updated to another one. Removed if a later update
   * brings the failure or a failed kernel back.
   */
  readonly isLeft?: boolean | undefined;
}

export const failedWorkloadShape = object(
  {
    kind: text,
    name: text,
    lastingName: text,
    witness: text,
    trouble: enumShape('fails', 'unready'),
    nodes: list(text),
    seen: text,
    seenAt: moment,
    failingSince: moment,
    failedFor: amount,
    wellSince: moment,
    stands: flag,
    hasNewTarget: flag,
    unattendedSince: recent,
    trials: amount,
    notified: list(text),
    accused: object({ targets: list(text), kernels: list(text), until: amount, isLeft: flag }, [
      'targets',
      'kernels',
      'until',
    ]),
    goneSince: recent,
    failedPods: list(text),
    bystandersUntil: amount,
    lapsedAt: recent,
  },
  ['kind', 'name', 'lastingName', 'witness', 'trouble', 'nodes', 'seen', 'seenAt'],
);

export const hasLapsed = ({ lapsedAt }: FailedWorkload): boolean => lapsedAt !== undefined;

export function workloadNamespace({ name }: FailedWorkload): string {
  const [namespace = name] = name.split('/');
  return namespace;
}

/**
 * Returns the namespaces whose pods a plan has to read in full. Only that shows whether a workload
 * with a stop is gone, because a new release of it may run on any node, or have no node.
 */
export function namespacesWithStops(workloads: readonly FailedWorkload[] = []): readonly string[] {
  const stops = workloads.filter(({ stands }) => stands === true);
  return [...new Set(stops.map(workloadNamespace))];
}
