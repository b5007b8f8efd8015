import {
  amount,
  flag,
  list,
  map,
  object,
  scalar,
  type Shape,
  text,
} from '@gardener-inplace/node-state/internal';
import { parseJson } from '../../objects/helpers.js';
import type { CheckResult, HookedNode } from './calls.js';
import { type FailedWorkload, failedWorkloadShape } from './failed-workload.js';
import { type PastFault, pastFaultShape } from './past-fault.js';
import { enumShape, recent } from './shapes.js';
import { type Trial, trialShape } from './trial.js';

/** What a node was like before its update. */
export interface Baseline {
  /** Absent if the policy turned the comparison off. */
  readonly node?: {
    /** Allocatable devices and huge pages. */
    readonly devices: Readonly<Record<string, string>>;
    /** Taints that keep pods off, as `key:effect`. */
    readonly taints: readonly string[];
    /** Whether each condition was true. */
    readonly conditions: Readonly<Record<string, boolean>>;
    /** The number of DRA devices, by driver. */
    readonly drivers?: Readonly<Record<string, number>> | undefined;
    /** How many of those no taint kept from being allocated. Earlier releases did not store it. */
    readonly untainted?: Readonly<Record<string, number>> | undefined;
  };
  /** Static pods that were not ready, and DaemonSets whose pod was not, as `namespace/name`. */
  readonly unready: readonly string[];
}

const trackStates = [
  'updating',
  'worse',
  'back',
  'unhealthy',
  'lost',
  'lost-later',
  'waiting',
] as const;

/** A node whose update the rollout has to account for, even if the node disappears. */
interface TrackedNode<BaselineType = number> {
  readonly name: string;
  readonly uid: string;
  readonly startedAt: string;
  /**
   * How it was last seen. `worse`: updated, but degraded compared with its baseline. `unhealthy`:
   * back, but not ready or a failing canary, which is not the same as being in `ill`. `lost`:
   * disappeared during its update. `lost-later`: disappeared afterwards. `waiting`: had a version
   * that the pool has left, and needs another update.
   */
  readonly state: (typeof trackStates)[number];
  /** Since when it has been degraded or lost. */
  readonly since?: string | undefined;
  readonly hasFailed?: boolean | undefined;
  /** It has failed by a check, and is otherwise not degraded. */
  readonly hasFailedCheck?: boolean | undefined;
  /** Kept here, because it still matters when the node is lost. */
  readonly isControlPlane?: boolean | undefined;
  /** An index into `baselines`. Absent if the update was first seen after its drain. */
  readonly baseline?: BaselineType | undefined;
}

/** More about a workload that lost a pod. */
export interface WorkloadFacts {
  /** As `kind/namespace/name`. */
  readonly owner?: string | undefined;
  /** Its pods that were crash-looping before. Default: 0. */
  readonly crashing?: number | undefined;
  /** Its pods run to completion, so they may never be replaced. */
  readonly isFinite?: boolean | undefined;
}

/** A waiting node whose turn has come, and whose marked pods may finish first. */
export interface ClosedNode {
  readonly name: string;
  /** When it was closed to new pods. Up to a time in the future, it is open. */
  readonly since: string;
  /** Since when something other than its pods has kept it from starting. */
  readonly stuckSince?: string | undefined;
}

export type PoolMemory = Pick<
  RolloutProgress,
  'wasReady' | 'broken' | 'ill' | 'failedWorkloads' | 'exposed' | 'proven' | 'harms' | 'lastEndedAt'
>;

/**
 * What `decideStarts` remembers between calls. It is plain JSON: store it and hand it back
 * unchanged. Times are RFC 3339.
 */
export interface RolloutProgress {
  /**
   * Nodes that are being updated. `since` is absent where the time would say nothing about other
   * nodes, as after a failure.
   */
  readonly running: readonly {
    readonly name: string;
    readonly since?: string;
    /** The milliseconds that its window allowed for long grace periods. */
    readonly grace?: number | undefined;
  }[];
  /** The nodes that finished last, at most 100, and when the last one did. */
  readonly lastWave: readonly string[];
  readonly lastEndedAt?: string | undefined;
  /** Milliseconds that the last five nodes took. */
  readonly durations: readonly number[];
  /**
   * The same without long grace periods, which windows add for each node. Absent while that makes
   * no difference.
   */
  readonly netDurations?: readonly number[] | undefined;
  /**
   * Since when a node that fits no window has been waiting for one to open, although it could have
   * had a slot.
   */
  readonly lateSince?: string | undefined;
  /** The policy's `expectedNodeDuration` while they were measured, in milliseconds. */
  readonly expected?: number | undefined;
  readonly canaries: readonly string[];
  /** Since when all canaries have been updated and healthy. */
  readonly soakingSince?: string | undefined;
  /**
   * Until when they are known to have stayed so. Set when a soak ends; a policy with a longer soak
   * goes on from there.
   */
  readonly soakedAt?: string | undefined;
  /**
   * For each soaking canary: when it became ready, and its latest other problem, in milliseconds by
   * its own clock.
   */
  readonly traces?: readonly (readonly number[])[] | undefined;
  /** What last made the soak start again. */
  readonly restartedBy?: string | undefined;
  /** The zone whose turn it is. */
  readonly zone?: string | undefined;
  /** Since when only nodes with do-not-disturb pods have been left to start. */
  readonly podHoldSince?: string | undefined;
  /** Sorted by name. Each uses a slot. */
  readonly closed?: readonly ClosedNode[] | undefined;
  /**
   * The controllers of the pods that the last wave evicted, by UID, each with its number of ready
   * pods before.
   */
  readonly workloads: readonly (readonly [uid: string, ready: number])[];
  /** One entry for each of the first `workloads`. */
  readonly workloadFacts?: readonly WorkloadFacts[] | undefined;
  /** Since when the wave has waited only for missing pods of workloads that cannot be read. */
  readonly unseenSince?: string | undefined;
  /**
   * Workloads and pods that were broken on nodes of the old version: `namespace/name`, perhaps
   * followed by a node, or by a kind of problem and the number of pods that were healthy.
   */
  readonly broken?: readonly string[] | undefined;
  /** How many ready pods each workload had when an update disturbed it, by a hash of its name. */
  readonly wasReady?: Readonly<Record<string, number>> | undefined;
  /** Its keys are the updated nodes that have been found unhealthy. */
  readonly ill?: Readonly<Record<string, string>> | undefined;
  readonly failedWorkloads?: readonly FailedWorkload[] | undefined;
  /**
   * The affected nodes, as hashes of their names: those that have the version on which the
   * `failedWorkloads` failed, or a later one.
   */
  readonly exposed?: readonly string[] | undefined;
  /**
   * By a key of `wasReady`: the workload has proved itself on the nodes that were updated up to
   * this time, in milliseconds.
   */
  readonly proven?: Readonly<Record<string, number>> | undefined;
  /** The past faults of updated nodes. They are remembered after the nodes have recovered. */
  readonly harms?: readonly PastFault[] | undefined;
  /**
   * The next canary: the node that has started alone after a fault, for as long as that fault needs
   * a new canary.
   */
  readonly successor?: string | undefined;
  readonly trial?: Trial | undefined;
  /** Pods have landed on updated nodes during a trial, and none has started there. */
  readonly awaitsFirstPod?: boolean | undefined;
  /** How many trials in a row a canary has not survived. */
  readonly failedTrials?: number | undefined;
  /** A node was drained during the soak, because a new release crashed on a canary. */
  readonly hasTriedRelease?: boolean | undefined;
  /** @deprecated Earlier releases wrote it, and it is read as one of `failedWorkloads`. */
  readonly unproven?:
    | {
        /** The template key: a hash of the template that failed. */
        readonly witness: string;
        readonly missingSince?: string | undefined;
        readonly tries?: number | undefined;
      }
    | undefined;
  /** Since when only a pod that has no node yet keeps the rollout from ending. */
  readonly unplacedSince?: string | undefined;
  readonly tracked?: readonly TrackedNode[] | undefined;
  /** Nodes of one pool are mostly alike, so equal baselines are stored once. */
  readonly baselines?: readonly Baseline[] | undefined;
  /** The template hash of each MachineDeployment that takes part. A conductor knows none. */
  readonly targets?: Readonly<Record<string, string>> | undefined;
  /** Since when some of these have had another template, and others not. */
  readonly changingSince?: string | undefined;
  readonly checks?: readonly CheckResult[] | undefined;
  /** When the checks of the soaking canaries last passed, to a minute. */
  readonly checkedAt?: string | undefined;
  readonly hooks?: readonly HookedNode[] | undefined;
}

export const noProgress: RolloutProgress = {
  running: [],
  lastWave: [],
  durations: [],
  canaries: [],
  workloads: [],
};

export type Track = TrackedNode<Baseline>;

export const unpackTracks = ({ tracked = [], baselines = [] }: RolloutProgress): readonly Track[] =>
  tracked.map((each) => ({ ...each, baseline: baselines[each.baseline ?? -1] }));

/** The inverse of `unpackTracks`. Equal tracks give equal JSON. */
export function packTracks(
  tracks: readonly Track[],
): Pick<RolloutProgress, 'tracked' | 'baselines'> {
  const indexes = new Map<string, number>();
  const baselines: Baseline[] = [];
  const internBaseline = (baseline: Baseline): number => {
    if (baselines.includes(baseline)) return baselines.indexOf(baseline);
    const text = JSON.stringify(baseline);
    if (!indexes.has(text)) indexes.set(text, baselines.push(baseline) - 1);
    return indexes.get(text)!;
  };
  const tracked = tracks
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(
      ({
        name,
        uid,
        startedAt,
        state,
        since,
        hasFailed,
        hasFailedCheck,
        isControlPlane,
        baseline,
      }) => {
        const failures = {
          hasFailed: hasFailed || undefined,
          hasFailedCheck: (hasFailed && hasFailedCheck) || undefined,
        };
        return {
          name,
          uid,
          startedAt,
          state,
          since,
          ...failures,
          ...(isControlPlane && { isControlPlane }),
          baseline: baseline && internBaseline(baseline),
        };
      },
    );
  return {
    tracked: tracked.length > 0 ? tracked : undefined,
    baselines: baselines.length > 0 ? baselines : undefined,
  };
}

const trackedNode = object(
  {
    name: text,
    uid: text,
    startedAt: recent,
    state: enumShape(...trackStates),
    since: recent,
    hasFailed: flag,
    hasFailedCheck: flag,
    isControlPlane: flag,
    baseline: amount,
  },
  ['name', 'uid', 'startedAt', 'state'],
);

const baselineShape = object(
  {
    node: object(
      {
        devices: map(text),
        taints: list(text),
        conditions: map(flag),
        drivers: map(amount),
        untainted: map(amount),
      },
      ['devices', 'taints', 'conditions'],
    ),
    unready: list(text),
  },
  ['unready'],
);

const hookedNode = object(
  {
    node: text,
    target: text,
    event: enumShape('before', 'updated', 'failed', 'cancelled'),
    since: recent,
    due: list(text),
    failure: text,
  },
  ['node', 'event', 'since', 'due'],
);

const durations = scalar(
  'at most 100 durations',
  (value) => Array.isArray(value) && value.length <= 100 && value.every(amount.fits),
);

const progressFields: Readonly<Record<keyof RolloutProgress, Shape>> = {
  running: list(object({ name: text, since: recent, grace: amount }, ['name'])),
  lastWave: list(text),
  lastEndedAt: recent,
  durations,
  netDurations: durations,
  lateSince: recent,
  expected: amount,
  canaries: list(text),
  soakingSince: recent,
  soakedAt: recent,
  traces: list(list(scalar('a number', (value) => typeof value === 'number'))),
  restartedBy: text,
  zone: text,
  podHoldSince: recent,
  closed: list(object({ name: text, since: recent, stuckSince: recent }, ['name', 'since'])),
  workloads: list(
    scalar(
      'a UID and a count',
      (value) => Array.isArray(value) && text.fits(value[0]) && amount.fits(value[1]),
    ),
  ),
  workloadFacts: list(object({ owner: text, crashing: amount, isFinite: flag })),
  unseenSince: recent,
  broken: list(text),
  wasReady: map(amount),
  ill: map(scalar('a time or nothing', (value) => value === '' || recent.fits(value))),
  failedWorkloads: list(failedWorkloadShape),
  exposed: list(text),
  proven: map(amount),
  harms: list(pastFaultShape),
  successor: text,
  trial: trialShape,
  awaitsFirstPod: flag,
  failedTrials: amount,
  hasTriedRelease: flag,
  unproven: object({ witness: text }, ['witness']),
  unplacedSince: recent,
  tracked: list(trackedNode),
  baselines: list(baselineShape),
  targets: map(text),
  changingSince: recent,
  checks: list(
    object(
      {
        name: text,
        when: enumShape('before', 'after'),
        isOk: flag,
        detail: text,
        node: text,
        since: recent,
      },
      ['name', 'when'],
    ),
  ),
  checkedAt: recent,
  hooks: list(hookedNode),
};

const progressShape = object(progressFields, Object.keys(noProgress));

const fieldNames = Object.keys(progressFields) as readonly (keyof RolloutProgress)[];

/** The known fields in a fixed order, so that the same progress always gives the same JSON. */
export function knownProgress(progress: RolloutProgress): object {
  const known: Record<string, unknown> = {};
  for (const key of fieldNames) if (progress[key] !== undefined) known[key] = progress[key];
  known['running'] = progress.running.map(({ name, since, grace }) => ({ name, since, grace }));
  return known;
}

export const formatProgress = (progress: RolloutProgress): string =>
  JSON.stringify(knownProgress(progress));

/** Undefined if the text is damaged. */
export const parseProgress = (stored: string | undefined): RolloutProgress | undefined =>
  stored === undefined ? undefined : readProgress(parseJson(stored));

export const readProgress = (value: unknown): RolloutProgress | undefined =>
  progressShape.fits(value) ? (value as RolloutProgress) : undefined;
