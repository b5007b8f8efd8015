// Builds InPlacePools and their nodes in a given state, without running a rollout.
import { type InPlacePool, type InPlacePoolSpec, marks, type Node } from '@gardener-inplace/api';
import type { HostReport } from '@gardener-inplace/node-state/agent';
import { revisionOf } from '@gardener-inplace/node-state/internal';
import { noProgress, type RolloutProgress } from '../../../../src/core/record/progress.js';
import type { StoredTrack } from '../../../../src/core/record/track.js';
import type { NodesRecord } from '../../../../src/drivers/nodes/record.js';
import type { InPlacePoolSnapshot } from '../../../../src/nodes.js';

export const now = '2026-12-01T12:00:00.000Z';

export const minutesAgo = (minutes: number): string =>
  new Date(Date.parse(now) - minutes * 60_000).toISOString();

export interface PoolSketch {
  readonly spec?: Partial<InPlacePoolSpec>;
  readonly record?: Partial<NodesRecord>;
  readonly progress?: Partial<RolloutProgress>;
  readonly isComplete?: boolean;
}

const usualSpec: InPlacePoolSpec = {
  nodeSelector: { matchLabels: { metal: 'true' } },
  upToDate: ['ask'],
  apply: ['update'],
};

/** The revision of the pool `os`, unless its target or its commands are changed. */
export const revision = revisionOf({ metadata: { name: 'os' }, spec: usualSpec });
export const firstRound = `${revision}:1`;

/** Builds a pool whose first round is under way. */
export function buildPool(name: string, sketch: PoolSketch = {}): InPlacePool {
  const pool = { metadata: { name, generation: 1 }, spec: { ...usualSpec, ...sketch.spec } };
  const record = {
    version: 1,
    templateHash: `${revisionOf(pool)}:1`,
    startedAt: minutesAgo(60),
    selected: {},
    progress: { ...noProgress, ...sketch.progress },
    ...sketch.record,
  };
  const complete = {
    type: 'Complete',
    status: sketch.isComplete ? 'True' : 'False',
    observedGeneration: 1,
    lastTransitionTime: minutesAgo(60),
    reason: 'Updating',
    message: '',
  } as const;
  return { ...pool, status: { record: JSON.stringify(record), conditions: [complete] } };
}

export interface NodeSketch {
  /** What differs from a new report that says `outdated`. */
  readonly report?: Partial<HostReport>;
  /** The target for which the node is being drained. */
  readonly claim?: string;
  /** The target of the node's last update. */
  readonly updatedTo?: string;
  readonly request?: string;
  readonly kubelet?: string;
  readonly isControlPlane?: boolean;
  readonly isCandidate?: boolean;
  readonly isDown?: boolean;
  readonly isDeselected?: boolean;
}

export function buildNode(name: string, sketch: NodeSketch = {}): Node {
  const { claim, updatedTo, request, kubelet = 'v1.36.2' } = sketch;
  const { isCandidate = claim !== undefined } = sketch;
  const report = { revision, state: 'outdated', at: now, agentLevel: 5, ...sketch.report };
  const times = { started: minutesAgo(30), ended: minutesAgo(20) };
  const labels = {
    metal: String(!sketch.isDeselected),
    ...(isCandidate && { [marks.candidate]: 'true' }),
    ...(sketch.isControlPlane && { [marks.controlPlane]: '' }),
  };
  const annotations = {
    [marks.hostReport]: JSON.stringify(report),
    ...(claim && { [marks.target]: claim, [marks.selectedSince]: minutesAgo(1) }),
    ...(request && { [marks.updateRequest]: request }),
    ...(updatedTo && {
      [marks.lastUpdate]: `${updatedTo}@${minutesAgo(40)}`,
      [marks.attempt]: JSON.stringify({ target: updatedTo, bootID: 'boot', ...times }),
    }),
  };

  return {
    metadata: { name, uid: name, labels, annotations },
    spec: { unschedulable: claim !== undefined },
    status: {
      nodeInfo: { kubeletVersion: kubelet },
      conditions: [{ type: 'Ready', status: sketch.isDown ? 'False' : 'True' }],
    },
  };
}

/** Builds the pool `os` with the node `a` of the sketch, and the outdated node `b`. */
export function buildSnapshot(sketch: PoolSketch & NodeSketch): InPlacePoolSnapshot {
  const pool = buildPool('os', sketch);
  const nodes = [buildNode('a', sketch), buildNode('b')];
  return {
    pool,
    pools: [pool],
    nodes,
    pods: [],
    budgets: [],
    review: { errors: [], refusals: {} },
  };
}

/** Returns the part of the progress that tracks the node `a`. */
export const tracking = (state: StoredTrack['state']): Partial<RolloutProgress> => ({
  tracked: [{ name: 'a', uid: 'a', startedAt: minutesAgo(40), state }],
});

/** Returns the part of the record that gives the node `a` a slot. */
export const slotFor = (target: string): Partial<NodesRecord> => ({
  selected: { a: { uid: 'a', target, since: minutesAgo(1) } },
});

export const unhealthy: Partial<RolloutProgress> = { ill: { a: minutesAgo(5) } };

export const soaking: Partial<RolloutProgress> = { canaries: ['a'], soakingSince: minutesAgo(10) };

/** A workload has failed on the node `a`, and stops the pool. */
export const stopped: Partial<RolloutProgress> = {
  failedWorkloads: [
    {
      kind: 'Deployment',
      name: 'shop/web',
      lastingName: 'shop/web',
      witness: 'web',
      trouble: 'fails',
      nodes: ['a'],
      seen: 'it crashes',
      seenAt: minutesAgo(5),
      stands: true,
    },
  ],
};
