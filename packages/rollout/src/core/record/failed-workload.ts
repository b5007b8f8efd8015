import { amount, flag, list, moment, object, text } from '@gardener-inplace/node-state/internal';
import { enumShape, recent } from './shapes.js';

/** What distinguishes the versions on which a workload has failed from later ones. */
export interface FailedVersions {
  /** Hashes of what the pool asked for, and of the kernels that its nodes reported. */
  readonly targets: readonly string[];
  readonly kernels: readonly string[];
  /** The updates that began up to this time may have brought such a version, in milliseconds. */
  readonly until: number;
  /** A host that had such a version has been updated to another one. */
  readonly isLeft?: boolean | undefined;
}

/**
 * A workload that was healthy before, has failed on updated nodes, and has not run on one since.
 * After five minutes of that it blocks the version: see docs/control/health.md. Times are RFC 3339.
 */
export interface FailedWorkload {
  /** As users name it, such as `Deployment` and `apps/shop`. */
  readonly kind: string;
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
  /** Where it failed. These nodes need not exist any more. */
  readonly nodes: readonly string[];
  /** What was seen first, and when. */
  readonly seen: string;
  readonly seenAt: string;
  /**
   * Until it blocks the version: since when it fails now, and for how many milliseconds it failed
   * before that.
   */
  readonly failingSince?: string | undefined;
  readonly failedFor?: number | undefined;
  /** Since when it has been healthy: it runs on an updated node, and fails on none. */
  readonly wellSince?: string | undefined;
  /** The stop is active: the workload blocks the version. */
  readonly stands?: boolean | undefined;
  /** The pool has a target on which it has not failed. */
  readonly hasNewTarget?: boolean | undefined;
  /** Since when it has blocked the version without a fix being under way. */
  readonly unattendedSince?: string | undefined;
  /** How many nodes have been drained to try it since the last fix. */
  readonly trials?: number | undefined;
  /** The notifications that have been sent since the last fix. */
  readonly notified?: readonly string[] | undefined;
  /** The versions on which it has failed. Only once it blocks the version. */
  readonly accused?: FailedVersions | undefined;
  /** Once it blocks the version: since when it has had no pod, or has failed on old nodes too. */
  readonly goneSince?: string | undefined;
  /** Hashes of the pods that have failed. */
  readonly failedPods?: readonly string[] | undefined;
  /**
   * When the newest unaffected pod, one that ran beside the failed pods, was created, in
   * milliseconds.
   */
  readonly bystandersUntil?: number | undefined;
  /**
   * Since when its stop is only a warning. The stop becomes active again if a version on which it
   * failed comes back.
   */
  readonly lapsedAt?: string | undefined;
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

export const workloadNamespace = ({ name }: FailedWorkload): string => name.split('/')[0]!;

/**
 * Whether a workload is gone shows only in all pods of its namespace: a new release may run
 * anywhere, or have no node.
 */
export const namespacesWithStops = (
  workloads: readonly FailedWorkload[] = [],
): readonly string[] => [
  ...new Set(workloads.filter(({ stands }) => stands === true).map(workloadNamespace)),
];
