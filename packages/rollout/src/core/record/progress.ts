// The progress of a rollout: everything that one plan has to tell the next, apart from the slots.
// It is the largest part of the record, which record.ts describes as a whole.
//
// A node is "back" when it has returned to service after its update.
//
// Each field says what it means, which file writes it, and when it is removed. Three rules remove
// fields beyond that:
//
// - When a rollout ends, the whole progress is removed (`gates/starts.ts`). A recurring pool keeps
//   its `PoolMemory` for a day after the last update, and while it has a problem or pauses between
//   waves. After that it keeps only the lapsed stops and the faults that need a new canary
//   (`gates/pool-memory.ts`).
// - When a new rollout begins before the old one has ended, a field is removed unless it says that
//   it outlasts a new target (`observe/rollout-change.ts`).
// - If the policy needs no history, as the default policy does not, only a few fields are stored at
//   all (`withoutHistory` in `gates/plan-starts.ts`). A conductor stores every field.
//
// The keys are stored in clusters, so they never change. A new field must be optional. Add it to
// progress-format.ts.
import type { CheckResult, HookedNode } from './calls.js';
import type { FailedWorkload } from './failed-workload.js';
import type { PastFault } from './past-fault.js';
import type { Baseline, StoredTrack } from './track.js';
import type { Trial } from './trial.js';

/**
 * What the planner remembers between two plans of a rollout. It is plain JSON: store it, and hand
 * it back unchanged. Times are RFC 3339 unless a field says otherwise.
 */
export interface RolloutProgress {
  // Running and finished updates.

  /**
   * The nodes that are being updated or have failed, sorted by name. That includes a degraded or
   * lost node that keeps its slot.
   *
   * Written by `observe/running-nodes.ts`. An entry is removed when its node is in neither state. A
   * conductor also removes one that has lost its slot before its update finished
   * (`drivers/conductor/driver.ts`).
   */
  readonly running: readonly RunningNode[];
  /**
   * The nodes that have finished their updates last, at most 100.
   *
   * Written by `observe/running-nodes.ts`. The names are removed when the next nodes start. In a
   * pool without waves one name stays, so that a new rollout can be recognized by that node.
   */
  readonly lastWave: readonly string[];
  /**
   * When the last update ended. `pauseBetweenWaves` counts from then.
   *
   * Written by `observe/running-nodes.ts`. Removed with the rollout. In a recurring pool, it is
   * part of the `PoolMemory` and outlasts a new target.
   */
  readonly lastEndedAt?: string | undefined;
  /**
   * How many milliseconds each of the last five updates took. Those that have failed, were
   * requested or were started by someone else do not count. It outlasts a new target.
   *
   * Written by `observe/running-nodes.ts`. The numbers are removed when `expected` changes.
   */
  readonly durations: readonly number[];
  /**
   * `durations` without the time for long grace periods, which a window adds for each node anew. It
   * outlasts a new target.
   *
   * Written by `observe/running-nodes.ts`. Removed together with `durations`, and while it equals
   * them.
   */
  readonly netDurations?: readonly number[] | undefined;
  /**
   * The policy's `expectedNodeDuration` while the durations were measured, in milliseconds.
   *
   * Written by `observe/running-nodes.ts` in every plan. Removed with the rollout.
   */
  readonly expected?: number | undefined;
  /**
   * The nodes whose updates the rollout has to account for, sorted by name. They outlast a new
   * target, unless the node is gone and was not a control plane node.
   *
   * Written by `observe/tracks.ts` and the other files that `Track` names. `observe/follow-node.ts`
   * removes a track when its node has left the rollout, or was given back and is not degraded.
   * `observe/kept-tracks.ts` removes it when the node is back and no longer watched.
   */
  readonly tracked?: readonly StoredTrack[] | undefined;
  /**
   * What the tracked nodes were like before their updates. Nodes of one pool are mostly alike, so
   * equal baselines are stored once. They outlast a new target together with their tracks.
   *
   * Written by `record/track.ts`, from the tracks. A baseline is removed with its last track.
   */
  readonly baselines?: readonly Baseline[] | undefined;

  // Whose turn it is.

  /**
   * The zone that is being updated, under the order `zone-by-zone`.
   *
   * Written by `gates/stages.ts`. Removed under another order, or when no node is being updated or
   * is in line.
   */
  readonly zone?: string | undefined;
  /**
   * Since when a node that fits into no window has been waiting for one to open, although there is
   * a slot for it.
   *
   * Written by `gates/window-turns.ts`. Removed when a node starts, or when no such node is left.
   */
  readonly lateSince?: string | undefined;
  /**
   * Since when only nodes that wait for pods have been left to start. It begins anew in each zone.
   *
   * Written by `gates/stages-pods.ts`, as `gates/holding-pods.ts` decides. Removed when no node in
   * line waits for a service.
   */
  readonly podHoldSince?: string | undefined;
  /**
   * The nodes that have their turn, but may finish their jobs first. Each uses a slot,
   * unless the node is to be removed instead of updated.
   *
   * Written by `gates/closing.ts` and `gates/closing-turns.ts`. An entry is removed when its node
   * has started or loses its turn. `drivers/nodes/departed-nodes.ts` keeps that of a node which has
   * left the pool until its taint is gone. A conductor that exits removes all of them
   * (`drivers/conductor/withdrawal.ts`).
   */
  readonly closed?: readonly ClosedNode[] | undefined;
  /**
   * Set once the pool has had room under a `podHoldTimeout`. It lists the jobs that ran then, and
   * whose nodes have not been in line since. Pods are hashes of their UIDs, separated by spaces.
   *
   * Written by `gates/first-jobs.ts`. Removed when no node is in line or is being updated.
   */
  readonly firstJobs?: string | undefined;
  /**
   * The jobs that share a `podHoldTimeout`, oldest wait first. It outlasts a new target.
   *
   * Written by `gates/first-jobs.ts`. A pod is removed when it no longer holds its
   * node.
   */
  readonly jobWaits?: readonly JobWait[] | undefined;
  /**
   * The nodes that have left the line, because they wait for a pod that shows no sign of ending.
   * It outlasts a new target.
   *
   * Written by `gates/long-waits.ts`. An entry is removed when its pod is no longer waited for.
   */
  readonly longWaits?: readonly LongWait[] | undefined;
  /**
   * How long a turn lasts without a `podHoldTimeout`, in milliseconds. It outlasts a new target.
   *
   * Written by `gates/long-waits.ts` once a job has outlasted a turn, and has then ended. Removed
   * when the rollout ends.
   */
  readonly turnLength?: number | undefined;

  // The pods that drains have moved.

  /**
   * With `waitForPods`, the controllers of the pods that the last wave has evicted. Each has its
   * UID, and its number of ready pods before that wave. It outlasts a new target.
   *
   * Written by `observe/evicted-workloads.ts`. The entries are removed when the next nodes start,
   * unless the pool is still waiting for pods then, as when a fix starts. In that case all of them
   * stay.
   */
  readonly workloads: readonly (readonly [uid: string, ready: number])[];
  /**
   * More about `workloads`, in the same order. The list is shorter if the record is full. It
   * outlasts a new target.
   *
   * Written by `observe/evicted-workloads.ts`. Removed together with `workloads`.
   */
  readonly workloadFacts?: readonly WorkloadFacts[] | undefined;
  /**
   * Since when the wave has waited only for missing pods of workloads that cannot be read. It
   * outlasts a new target.
   *
   * Written by `observe/evicted-workloads.ts`. Removed when the wave no longer waits for missing
   * pods, and when the next nodes start.
   */
  readonly unseenSince?: string | undefined;
  /**
   * Since when every node is done, while a pod that a drain has moved has no node yet.
   *
   * Written by `observation.ts`. Removed when there is no such pod, or a node is no longer done.
   */
  readonly unplacedSince?: string | undefined;

  // The health of workloads and nodes. These fields outlast a new target, except as `harms` says. A
  // template key is a hash that identifies a workload's pod template.

  /**
   * By template key: how many ready pods a workload had when a drain disturbed it.
   *
   * Written by `observe/workload-memory.ts` when nodes start. The oldest entries are removed beyond
   * 1,000. An InPlacePool without a record restores some from its nodes
   * (`drivers/nodes/in-place-pool/memory.ts`).
   */
  readonly wasReady?: Readonly<Record<string, number>> | undefined;
  /**
   * The workloads and pods that already had a problem on old nodes. An entry is `namespace/name`.
   * That may be followed by a node, or by a kind of problem and the number of pods that were
   * healthy then.
   *
   * Written by `observe/workload-memory.ts` when nodes start. An entry is removed if its problem
   * has ended when a node with one of its pods starts, unless it is about a single standby pod. The
   * oldest are removed when the list is full.
   */
  readonly broken?: readonly string[] | undefined;
  /**
   * By template key: the workload has proved itself on the nodes that were updated up to this time,
   * in milliseconds.
   *
   * Written by `observe/proven.ts`. An entry is removed when it covers no recent update, while the
   * workload has a stop, or when it has a pod on a node whose fault needs a new canary.
   */
  readonly proven?: Readonly<Record<string, number>> | undefined;
  /**
   * Up to 100 unhealthy nodes among the updated ones. `unhealthy.ts` packs and unpacks them.
   *
   * Written by `observe/unhealthy-nodes.ts`. A node is removed when it is healthy again, or is no
   * longer judged. An InPlacePool without a record restores the names from its nodes
   * (`drivers/nodes/in-place-pool/memory.ts`).
   */
  readonly ill?: Readonly<Record<string, string>> | undefined;
  /**
   * The workloads that have failed on updated nodes, including the stops.
   *
   * Written by `observe/failed-workloads.ts` and the other files that `FailedWorkload` names. An
   * entry is removed when the workload runs on the version or is allowed to fail
   * (`observe/stop-ends.ts`), if it fails on old nodes too before it becomes a stop, and beyond 20
   * entries. A lapsed stop is also removed after a week, once no rollout or canary is due. The
   * entry of a workload that a user has accepted stays until the next rollout.
   */
  readonly failedWorkloads?: readonly FailedWorkload[] | undefined;
  /**
   * The affected nodes, as hashes of their names. They have the version on which the
   * `failedWorkloads` failed, or a later one.
   *
   * Written by `observe/affected-nodes.ts`. Removed when no workload is failing or has an active
   * stop.
   */
  readonly exposed?: readonly string[] | undefined;
  /**
   * The past faults of updated nodes. They are remembered after the nodes have recovered.
   *
   * Written by `observe/past-faults.ts`, and by `proof/canaries.ts`, which sets `isAnswered`. A
   * fault is removed when a user allows it, or when its workload fails on old nodes too before it
   * has a stop. A new target removes all of them. In a recurring pool, or if the driver has
   * reported no new target, a new rollout removes only those that are older than a day and need no
   * canary.
   */
  readonly harms?: readonly PastFault[] | undefined;

  // What the canaries have proved. The proof begins again after a fault, when a canary that it
  // needs is lost, when workers follow control plane canaries, and when a MachineDeployment joins
  // after the soak (`drivers/machines/targets.ts`). `beginAgain` in `proof/state.ts` then replaces
  // `canaries` and `restartedBy`, and removes the other fields. It keeps only `successor`, a
  // running trial and the trial of a workload.

  /**
   * The nodes that go first, and on which the soak and the trial take place.
   *
   * Written by `proof/canaries.ts`. A node is removed when it can no longer serve as a canary, or
   * when the proof begins again without it. A conductor also removes one that has lost its slot
   * before its update finished (`drivers/conductor/driver.ts`).
   */
  readonly canaries: readonly string[];
  /**
   * The next canary: the node that has started alone after a fault.
   *
   * Written by `proof/canaries.ts`. Removed when no fault needs a new canary any more, when the
   * node is gone or was given back, and while a node is unhealthy or a stop is active.
   */
  readonly successor?: string | undefined;
  /**
   * Since when all canaries have been updated and healthy.
   *
   * Written by `proof/soak.ts`. Until the soak has passed, it is removed while a canary has a
   * problem, is not back or has yet to start. It moves forward after a problem that no plan has
   * seen, and after five minutes in which the checks have not passed.
   */
  readonly soakingSince?: string | undefined;
  /**
   * When the soak passed. If a user makes the soak longer, it continues from `soakingSince`.
   *
   * Written by `proof/soak.ts`. Removed together with `soakingSince`, and when the soak restarts.
   */
  readonly soakedAt?: string | undefined;
  /**
   * For each soaking canary: when it became ready, and when one of its pods last had a problem. The
   * times are milliseconds by the node's own clock. A change shows a problem that no plan has seen.
   *
   * Written by `proof/soak.ts`. Removed together with `soakingSince`.
   */
  readonly traces?: readonly (readonly number[])[] | undefined;
  /**
   * When the checks of the soaking canaries last passed, exact to a minute, or when the soak
   * restarted for lack of a pass.
   *
   * Written by `proof/soak.ts`. Removed together with `soakingSince`, and if there are no checks.
   */
  readonly checkedAt?: string | undefined;
  /**
   * What last made the soak start again, as a phrase for messages.
   *
   * Written by `proof/soak.ts` and `drivers/machines/targets.ts`. Removed when the next canary or
   * the first workers begin a proof of their own.
   */
  readonly restartedBy?: string | undefined;
  /**
   * The drain that tries the canaries or a workload, and afterwards its outcome.
   *
   * Written by `proof/canaries.ts`, which begins it, and `proof/follow-trial.ts`, which follows it.
   * Removed when its node is given back or needs another update, or if the node fails or disappears
   * before there is an outcome. The trial of the canaries is also removed if the policy has no
   * canaries any more.
   */
  readonly trial?: Trial | undefined;
  /**
   * Pods have landed on updated nodes during a trial, and none of them has started there.
   *
   * Written by `proof/follow-trial.ts`. Removed when a moved pod runs on such a node.
   */
  readonly awaitsFirstPod?: boolean | undefined;
  /**
   * How many trials in a row were dropped while an updated node had failed.
   *
   * Written by `proof/follow-trial.ts`. Removed when a trial has an outcome.
   */
  readonly failedTrials?: number | undefined;
  /**
   * A node was drained during the soak, because a new release of a workload crashed on a canary.
   *
   * Written by `proof/canaries.ts`. Removed when the proof begins again.
   */
  readonly hasTriedRelease?: boolean | undefined;

  // The policy's checks and hooks.

  /**
   * The last result of each check. It outlasts a new target.
   *
   * Written by `calls/checks.ts`. An entry is removed when its check has left the policy.
   */
  readonly checks?: readonly CheckResult[] | undefined;
  /**
   * The nodes that the hooks have been told about, or have yet to be. They outlast a new target.
   *
   * Written by `calls/hooks.ts`. An entry is removed when its node is updated or its update is
   * canceled, and no hook is due for it any more. All are removed when the policy has no hooks.
   */
  readonly hooks?: readonly HookedNode[] | undefined;

  // The target. Pools with Machines store these fields. An InPlacePool stores them only while its
  // canaries finish their soak after an edit.

  /**
   * By MachineDeployment: the template hash that the progress is about. It lists the deployments
   * that take part in the rollout. An InPlacePool stores the target of that soak under its own
   * name.
   *
   * Written by `drivers/machines/targets.ts` and `drivers/nodes/in-place-pool/rollout.ts`. Removed
   * with the rollout, or in an InPlacePool when that soak is over.
   */
  readonly targets?: Readonly<Record<string, string>> | undefined;
  /**
   * Since when some of these deployments have had a new template, while others have not. In an
   * InPlacePool, it is when the edit was first seen.
   *
   * Written by `drivers/machines/targets.ts` and `drivers/nodes/in-place-pool/rollout.ts`. Removed
   * when the pool no longer waits for the other deployments, or for the soak.
   */
  readonly changingSince?: string | undefined;

  // Read, but never written.

  /**
   * A workload that had failed on an updated node, and had moved away from it.
   *
   * Written by no planner, but a stored progress may have it in place of `failedWorkloads`.
   * `observe/failed-workloads.ts` reads it as one of those, if the workload still has a pod.
   * Removed by the next plan.
   */
  readonly unproven?:
    | {
        /** The template key: a hash of the template that failed. */
        readonly witness: string;
        readonly missingSince?: string | undefined;
        readonly tries?: number | undefined;
      }
    | undefined;
}

/** The progress of a rollout that has just begun. */
export const noProgress: RolloutProgress = {
  running: [],
  lastWave: [],
  durations: [],
  canaries: [],
  workloads: [],
};

/** What a pool knows about its health. A recurring pool keeps it between two rounds. */
export type PoolMemory = Pick<
  RolloutProgress,
  'wasReady' | 'broken' | 'ill' | 'failedWorkloads' | 'exposed' | 'proven' | 'harms' | 'lastEndedAt'
>;

/** An entry of `running`. Its fields are written when the node starts. */
interface RunningNode {
  readonly name: string;
  /**
   * When the update began. Absent if we have not started it. Removed by a new target, and when the
   * update fails, because its duration then says nothing about other nodes.
   */
  readonly since?: string;
  /** The milliseconds that its window allowed for long grace periods. Removed with `since`. */
  readonly grace?: number | undefined;
}

/** An entry of `closed`: a waiting node whose turn has come, and that takes no new pods. */
export interface ClosedNode {
  readonly name: string;
  /**
   * When it is closed to new pods. Before a long planned wait this is a time in the future, and the
   * node is open until then.
   */
  readonly since: string;
  /**
   * Since when something other than its jobs has kept it from starting. Removed when it waits only
   * for its jobs, for another update or for a known time. After an hour, the node loses its turn.
   */
  readonly stuckSince?: string | undefined;
}

/** An entry of `jobWaits`. */
export interface JobWait {
  /** When the timeout of these jobs began. */
  readonly since: string;
  /** The jobs, written as in `firstJobs`. */
  readonly pods: string;
}

/** An entry of `longWaits`. */
export interface LongWait {
  readonly name: string;
  /** The UID of the pod that the node waits for. */
  readonly pod: string;
  /** Since when the node has been waiting. */
  readonly since: string;
  /** The length of the turn that the pod has outlasted, in milliseconds. Absent if it had none. */
  readonly turnLength?: number | undefined;
}

/** An entry of `workloadFacts`. Its fields are written once, before the drain. */
export interface WorkloadFacts {
  /** The controller of the pods, as `kind/namespace/name`. */
  readonly owner?: string | undefined;
  /** How many of its pods were crash-looping before. Default: 0. */
  readonly crashing?: number | undefined;
  /** Its pods run to completion, so they may never be replaced. */
  readonly isFinite?: boolean | undefined;
}
