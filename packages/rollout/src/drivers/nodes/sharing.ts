// Nodes that several InPlacePools select. The claim is the lock, and the pool that made it keeps
// the node until the node has proved healthy. Each pool reads the others' records, so that they
// stay within each other's limits and take turns.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf, selectsNode } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import { poolView } from '@gardener-inplace/node-state/agent';
import {
  decodeNode,
  poolNamedIn,
  readMarks,
  stagingOf,
} from '@gardener-inplace/node-state/internal';
import { activeStops } from '../../core/observe/failed-workloads.js';
import { classifySoak, runningTrial, untriedCanaries } from '../../core/proof/state.js';
import { startingTaint } from '../../node/taints.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import {
  findCondition,
  isReady,
  lazy,
  listed,
  memoized,
  nameOf,
  own,
} from '../../objects/helpers.js';
import { checkPolicy } from '../../policy/check.js';
import { findFirstBlocker } from '../../core/gate.js';
import { listClosedNodes } from '../../core/gates/closing.js';
import { resolvePolicyLimit } from '../../core/gates/limit.js';
import { labelLimitBlocker } from '../../core/gates/neighbours.js';
import type { RolloutProgress } from '../../core/record/progress.js';
import { collectSlots } from '../../core/record/record.js';
import {
  findActiveSetAside,
  isReregistered,
  type StoredSetAside,
  takesNoSlot,
} from '../../core/record/set-aside.js';
import { type NodesRecord, parseNodesRecord } from './driver.js';

export const readInPlacePoolRecord = ({ status }: InPlacePool) =>
  status?.record === undefined ? undefined : parseNodesRecord(status.record);

/** Whether the pool selects the node, has claimed it, or still judges what its update did to it. */
export function isNodeOfPool(
  pool: InPlacePool,
  progress: Partial<RolloutProgress> | undefined,
  node: Node,
): boolean {
  if (selectsNode(pool, node) || poolNamedIn(readMarks(node).claim?.target) === nameOf(pool)) {
    return true;
  }
  if (isReregistered(progress, node)) return false;
  const isTracked = progress?.tracked?.some(({ name }) => name === nameOf(node)) === true;
  return isTracked || own(progress?.ill, nameOf(node)) !== undefined;
}

/**
 * Returns a function that says whether a node has the claim of an InPlacePool that neither selects
 * it nor has it in its record. A node writes its own marks, so such a claim proves nothing.
 */
export function unbackedClaims(pools: readonly InPlacePool[]): (node: Node) => boolean {
  const recordedBy = memoized((pool: InPlacePool): ReadonlySet<string> => {
    const { selected = {}, progress } = readInPlacePoolRecord(pool) ?? {};
    return new Set([
      ...Object.keys(selected),
      ...(progress?.tracked ?? []).map(({ name }) => name),
    ]);
  });
  return (node) => {
    const claimant = poolNamedIn(annotationsOf(node)[marks.target]);
    if (claimant === undefined) return false;
    const pool = pools.find((each) => nameOf(each) === claimant);
    return pool === undefined || !(selectsNode(pool, node) || recordedBy(pool).has(nameOf(node)));
  };
}

export function readSetAsideNodes(
  pool: InPlacePool,
  nodes: readonly Node[],
): ReadonlyMap<string, StoredSetAside> {
  const record = readInPlacePoolRecord(pool);
  const progress = record?.progress ?? record?.memory;
  return findActiveSetAside([pool.metadata], nodes, progress, (node) =>
    isNodeOfPool(pool, progress, node),
  );
}

/** What a pool has to do with a node, the strongest first. */
const uses = {
  failed: 'has failed under',
  claimed: 'is being updated by',
  granted: 'is about to be updated by',
  returning: 'is being returned to service by',
  unhealthy: 'has been unhealthy since its update by',
  unproven: 'has not proved healthy since its update by',
  suspect: 'has a failed application in',
  canary: 'is a canary of',
} as const;

type Use = keyof typeof uses;

export const isOutOfServiceUse = (use: Use | undefined): boolean =>
  use !== undefined && use !== 'suspect' && use !== 'canary';

const isInService = (node: Node | undefined): boolean =>
  node !== undefined &&
  isReady(node) &&
  node.spec?.unschedulable !== true &&
  startingTaint(node) === undefined;

function readOverlappingPool(pool: InPlacePool, nodes: ReadonlyMap<string, Node>, now: string) {
  const name = nameOf(pool);
  const record = readInPlacePoolRecord(pool);
  const all = [...nodes.values()];
  const {
    tracked = [],
    ill = {},
    canaries = [],
    failedWorkloads,
  } = { ...record?.memory, ...record?.progress };
  const stops =
    failedWorkloads === undefined
      ? []
      : activeStops({ setAside: readSetAsideNodes(pool, all) }, failedWorkloads);
  const unhealthyOrDegraded = new Set([
    ...Object.keys(ill),
    ...tracked.flatMap((each) => (each.state === 'worse' ? each.name : [])),
  ]);
  const members = new Map(
    all
      .filter((node) => selectsNode(pool, node) || unhealthyOrDegraded.has(nameOf(node)))
      .map((node) => [nameOf(node), node]),
  );
  const isProving =
    classifySoak(record?.progress) === 'running' || runningTrial(record?.progress) !== undefined;
  const used = new Map<string, Use>();
  for (const canary of isProving && pool.spec.paused !== true ? canaries : []) {
    used.set(canary, 'canary');
  }
  // A node that waits for the next version only keeps its baseline.
  const unsettled = tracked.filter(({ state }) => state !== 'back' && state !== 'waiting');
  for (const track of unsettled) {
    used.set(track.name, track.state === 'updating' ? 'returning' : 'unproven');
  }
  // A failed workload stops its pool wherever the node is, so the pool need not keep the node.
  const suspects = stops.flatMap((each) => each.nodes);
  // That also holds for a canary, whose track is `unhealthy` because of its failing pods.
  const isFailingCanary = (node: string): boolean =>
    isInService(nodes.get(node)) &&
    tracked.some((each) => each.name === node && each.state === 'unhealthy');
  for (const nodeName of Object.keys(ill)) {
    const isReleased = !isOutOfServiceUse(used.get(nodeName)) || isFailingCanary(nodeName);
    used.set(nodeName, suspects.includes(nodeName) && isReleased ? 'suspect' : 'unhealthy');
  }
  const slots = collectSlots(record, (each) => nodes.get(each), []);
  for (const nodeName of [...slots.keys(), ...listClosedNodes(record?.progress, now)]) {
    used.set(nodeName, 'granted');
  }
  for (const [nodeName, node] of members) {
    const phase =
      poolNamedIn(annotationsOf(node)[marks.target]) === name ? decodeNode(node).phase : 'Idle';
    if (holdsSlot(phase)) used.set(nodeName, phase === 'Failed' ? 'failed' : 'claimed');
  }
  const checked = checkPolicy(pool.spec.policy ?? {});
  const policy = checked.ok ? checked.value : {};
  const limit =
    pool.spec.orchestrationType === 'Manual'
      ? (policy.manualMaximumParallel ?? Infinity)
      : resolvePolicyLimit(policy, members.size);
  const { status, reason } = findCondition(pool, 'Complete') ?? {};
  return {
    name,
    members,
    used,
    policy,
    limit,
    unhealthy: Object.keys(ill),
    /** The workload whose failure stops the pool. */
    stoppedBy: stops[0]?.name,
    suspects,
    // Limits go by names across pools, so here any Node with the name of one that is gone counts.
    setAside: findActiveSetAside([pool.metadata], all, record?.progress ?? record?.memory),
    isComplete: status === 'True',
    isManual: pool.spec.orchestrationType === 'Manual',
    untried: untriedCanaries(record?.progress),
    // An invalid pool no longer keeps its record.
    queued: pool.spec.paused === true || reason === 'PoolInvalid' ? undefined : record?.queued,
    down: lazy(() =>
      [...members]
        .filter(([, node]) => !isReady(node) || node.spec?.unschedulable === true)
        .map(([each]) => each),
    ),
  };
}

type OverlappingPool = ReturnType<typeof readOverlappingPool>;

/** `behind` are the pools whose running updates the node waits for. */
type SharingBlocker = Blocker & { readonly behind?: readonly string[] };

/**
 * Whether a node comes back without manual action. An unavailable node that no pool uses is down,
 * and does not.
 */
const comesBack = (use: Use | undefined): boolean =>
  use !== undefined && use !== 'failed' && use !== 'unhealthy' && use !== 'suspect';

const waitFor = (cause: string, isPlanned = true): Blocker =>
  isPlanned
    ? blocked('OTHER_POOL_BUSY', cause)
    : blocked('OTHER_POOL_FIRST', cause, {
        help: 'retry or repair the nodes that are named, or set them aside',
      });

const waitForStop = ({ name, stoppedBy }: OverlappingPool): Blocker =>
  blocked(
    'OTHER_POOL_FIRST',
    `the failure of ${stoppedBy} has stopped pool ${name}, and any update may bring the same version`,
    {
      help: `end the stop of pool ${name}, as its status says`,
    },
  );

/** Undefined if no other pool selects one of this pool's nodes. */
export function observeSharing(
  pool: InPlacePool,
  others: readonly InPlacePool[],
  nodes: readonly Node[],
  selected: readonly Node[],
  now: string,
) {
  const overlapping = others.filter((other) => selected.some((node) => selectsNode(other, node)));
  if (overlapping.length === 0) return undefined;
  const byName = new Map(nodes.map((node) => [nameOf(node), node]));
  const self = readOverlappingPool(pool, byName, now);
  // A pool that has no node in common with this one may still use up the limit of an overlapping
  // pool.
  const otherPools = others.map((each) => readOverlappingPool(each, byName, now));
  const overlappingPools = otherPools.filter((_, at) => overlapping.includes(others[at]!));
  const overlappingPoolsOn = (name: string): readonly OverlappingPool[] =>
    overlappingPools.filter(({ members }) => members.has(name));
  const hasSlot = (name: string): boolean =>
    ['granted', 'claimed', 'failed'].includes(self.used.get(name) ?? '');

  /**
   * The other pool that has the node. A pool's opinion of a node counts here only if it was the
   * last to update it.
   */
  function findHolder(
    name: string,
    among: readonly OverlappingPool[] = overlappingPools,
  ): { readonly pool: OverlappingPool; readonly use: Use } | undefined {
    const usingPools = among.filter(({ members, used }) => used.has(name) && members.has(name));
    const updater =
      usingPools.length === 0
        ? undefined
        : poolNamedIn(annotationsOf(byName.get(name)!)[marks.attempt]);
    for (const use of Object.keys(uses) as Use[]) {
      const isSlot = ['failed', 'claimed', 'granted', 'returning'].includes(use);
      const holder = usingPools.find(
        (each) => each.used.get(name) === use && (isSlot || each.name === updater),
      );
      if (holder !== undefined) return { pool: holder, use };
    }
    return undefined;
  }

  /**
   * The nodes that are out of service and count against a pool's limit, each with the pool that has
   * it. A node that no longer exists may have been in any pool that shares nodes with its own.
   */
  const findOutOfService = (
    among: readonly OverlappingPool[],
    { members, setAside }: OverlappingPool,
  ) =>
    new Map(
      among.flatMap((by) =>
        [...by.used]
          .filter(
            ([name, use]) =>
              isOutOfServiceUse(use) &&
              (members.has(name) ||
                (!byName.has(name) && overlapping.some((each) => nameOf(each) === by.name))),
          )
          .filter(
            ([name]) =>
              ![setAside, self.setAside, by.setAside].some((aside) => takesNoSlot(aside, name)),
          )
          .map(([name]) => [name, by] as const),
      ),
    );

  /** Whether another pool holds the node only because it is unhealthy. It still runs pods. */
  const awaitsFixElsewhere = (name: string): boolean =>
    findHolder(name)?.use === 'unhealthy' && isInService(byName.get(name));

  /**
   * The limit of a pool that is complete, or may start no node, binds no other: it says how fast
   * that pool's own updates may go.
   *
   * @param counts whether a node that is unavailable counts against the limits
   */
  function limitsFor(among: readonly OverlappingPool[], counts: (name: string) => boolean) {
    return [
      self,
      ...overlappingPools.filter(({ isComplete, limit }) => !isComplete && limit > 0),
    ].map((of) => {
      const taken = new Map([...findOutOfService(among, of)].filter(([name]) => counts(name)));
      const down = of === self ? [] : of.down();
      const base = [
        ...taken.keys(),
        ...down.filter(
          (name) => !takesNoSlot(of.setAside, name) && !takesNoSlot(self.setAside, name),
        ),
      ];
      return (name: string, unavailable: readonly string[]): SharingBlocker | undefined => {
        if (!of.members.has(name) || base.includes(name) || (of === self && base.length === 0)) {
          return undefined;
        }
        const names = [
          ...new Set([
            ...base,
            ...unavailable.filter(counts).filter((each) => of === self || of.members.has(each)),
          ]),
        ].sort();
        const perLabel = labelLimitBlocker(
          of.policy,
          byName.get(name)!,
          new Map(names.map((each) => [each, byName.get(each)])),
        );
        if (names.length < of.limit && perLabel === undefined) return undefined;
        const pools = names.map(
          (each) =>
            taken.get(each) ?? (hasSlot(each) || !of.down().includes(each) ? self : undefined),
        );
        const working = pools.filter((by, at) =>
          comesBack(by && (by.used.get(names[at]!) ?? 'granted')),
        );
        const behind = working.flatMap((by) => (by === self ? [] : by!.name));
        const users = names.map(
          (each, at) => `${each} (${pools[at] === undefined ? 'down' : `pool ${pools[at].name}`})`,
        );
        const key =
          of.limit === of.policy.manualMaximumParallel ? 'manualMaximumParallel' : 'maxUnavailable';
        const cause = `${key} (${of.limit}) of pool ${of.name} is used up by ${listed(users, 5)}`;
        return {
          ...waitFor(
            names.length < of.limit ? `in pool ${of.name}, ${perLabel!.cause}` : cause,
            working.length > 0,
          ),
          behind,
        };
      };
    });
  }

  /**
   * A pool that has waited longer goes first if we are in its way, or if the slot that it waits for
   * has come free.
   */
  const queueOrderKey = ({ queued, name }: OverlappingPool): string =>
    `${queued?.since ?? '~'} ${name}`;
  const isIdle = (name: string): boolean =>
    [...(otherPools.find((each) => each.name === name)?.used.values() ?? [])].every(
      (use) => !isOutOfServiceUse(use),
    );
  const ahead = overlappingPools.filter(
    (each) =>
      queueOrderKey(each) < queueOrderKey(self) && each.queued?.behind.some(isIdle) === true,
  );

  /**
   * The gate is asked before a slot is stored, and again before its node is claimed. So no
   * exception for a node may depend on its use, which the slot itself changes: the slot would be
   * granted and withdrawn without end.
   */
  function gateAmong(among: readonly OverlappingPool[]) {
    const limits = limitsFor(among, () => true);
    // If unhealthy nodes counted against each other's fixes, they could use up a limit for good.
    const limitsOfFix = lazy(() => limitsFor(among, (name) => !awaitsFixElsewhere(name)));
    const unhealthy = among.flatMap((by) =>
      by.unhealthy.flatMap((name) =>
        self.members.has(name) && !self.setAside.has(name) ? { name, by } : [],
      ),
    );
    return (name: string, unavailable: readonly string[]): SharingBlocker | undefined => {
      const { pool: by, use } = findHolder(name, among) ?? {};
      if (by !== undefined && use !== 'suspect') {
        return waitFor(`${name} ${uses[use!]} pool ${by.name}`, comesBack(use));
      }
      const chosen = overlappingPoolsOn(name).find(
        (each) =>
          each.isManual && each.name === annotationsOf(byName.get(name)!)[marks.selectedFor],
      );
      if (self.isManual && chosen !== undefined) {
        return waitFor(`${name} is selected for pool ${chosen.name}`);
      }
      // Only another update helps an unhealthy node, so no stop holds it back. If it is out of
      // service already, no limit does either.
      const isUnhealthy =
        self.unhealthy.includes(name) || unhealthy.some((each) => each.name === name);
      if (isUnhealthy) {
        return isInService(byName.get(name))
          ? findFirstBlocker(limitsOfFix(), name, unavailable)
          : undefined;
      }
      // All that a stopped pool starts is its own fix.
      const stopsUs = (other: OverlappingPool): boolean =>
        other.stoppedBy === undefined || self.stoppedBy === undefined;
      const stopped = overlappingPoolsOn(name).find(
        (each) => each.stoppedBy !== undefined && stopsUs(each) && !each.suspects.includes(name),
      );
      if (stopped !== undefined) return waitForStop(stopped);
      const first = unhealthy.find(
        (each) => !self.unhealthy.includes(each.name) && stopsUs(each.by),
      );
      if (first !== undefined) {
        return waitFor(`${first.name} ${uses.unhealthy} pool ${first.by.name}`, false);
      }
      const byLimit = findFirstBlocker(limits, name, unavailable);
      if (byLimit !== undefined) return byLimit;
      // The next drain may be the canaries' trial, which needs them in service.
      const canaryInOtherPool = hasSlot(name)
        ? undefined
        : self.untried.find((each) => findOutOfService(among, self).has(each));
      if (canaryInOtherPool !== undefined) {
        return waitFor(
          `its canary ${canaryInOtherPool} is with another pool`,
          comesBack(findHolder(canaryInOtherPool, among)?.use),
        );
      }
      const isPreparing = (other: OverlappingPool): boolean =>
        stagingOf(poolView(byName.get(name)!, other.name).node).report?.state === 'staging';
      const preparing = overlappingPoolsOn(name).find(isPreparing);
      if (preparing !== undefined) {
        return waitFor(`${name} runs the prepare of pool ${preparing.name}`);
      }
      const next = hasSlot(name) ? undefined : ahead.find(({ members }) => members.has(name));
      return (
        next && {
          ...waitFor(`pool ${next.name} has waited longer to update a node`),
          behind: self.queued?.behind ?? [],
        }
      );
    };
  }

  const findBlocker = gateAmong(otherPools);
  // If two pools have stored slots at the same time, the one with the later name withdraws.
  const yielding = (other: OverlappingPool): OverlappingPool => ({
    ...other,
    used: new Map([...other.used].filter(([, use]) => use !== 'granted' && use !== 'returning')),
  });
  const inTie = lazy(() =>
    gateAmong(otherPools.map((each) => (each.name > self.name ? yielding(each) : each))),
  );

  /** Whether the node is unavailable only because of a slot that its pool has to withdraw. */
  function isYielded(name: string): boolean {
    const holder = findHolder(name);
    return (
      holder?.use === 'granted' &&
      holder.pool.name > self.name &&
      !hasSlot(name) &&
      isInService(byName.get(name))
    );
  }

  function gate(name: string, unavailable: readonly string[]): SharingBlocker | undefined {
    if (self.used.get(name) !== 'granted') return findBlocker(name, unavailable);
    const stillUnavailable = unavailable.filter((each) => !isYielded(each));
    return inTie()(name, stillUnavailable);
  }

  return {
    overlappingPoolsOn,
    findBlocker,
    awaitsFixElsewhere,
    gate,
    /** A slot of our own lasts until the other pool has claimed the node. */
    useOf(name: string): Use | undefined {
      const use = findHolder(name)?.use;
      return hasSlot(name) && use !== 'claimed' && use !== 'failed' ? undefined : use;
    },
    /** Whether one of these pools cannot go on until the node is back. */
    holdsUp: (name: string, pools: ReadonlySet<string>): boolean =>
      otherPools.some(
        (other) =>
          pools.has(other.name) &&
          (other.members.has(name) || other.queued?.behind.includes(self.name) === true),
      ),
    /** The entry for the record, given the nodes that wait and those that are unavailable. */
    queuedFor(waiting: readonly string[], unavailable: readonly string[]): NodesRecord['queued'] {
      const behind = [
        ...new Set(waiting.flatMap((name) => findBlocker(name, unavailable)?.behind ?? [])),
      ].sort();
      return behind.length === 0 ? undefined : { since: self.queued?.since ?? now, behind };
    },
  };
}
