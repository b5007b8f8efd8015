// Builds the context of a pool with one deployment, from only the facts that a test is about.
import {
  type Machine,
  type MachineDeployment,
  type MachinePhase,
  type MachineSet,
  marks,
} from '@gardener-inplace/api';
import type { StepContext } from '../../../../src/drivers/machines/context.js';
import { getOrCreateContext } from '../../../../src/drivers/machines/driver.js';
import type { PoolPolicy } from '../../../../src/index.js';
import { holdAnnotation } from '../../../../src/node/hold.js';
import {
  candidate,
  node,
  type NodeTraits,
  ownedBy,
  selected,
  since,
} from '../../../support/builders.js';

export const now = '2026-12-01T12:05:00Z';

const claim = { [marks.target]: 'new', [marks.selectedSince]: since };
const attempt = JSON.stringify({ target: 'new', bootID: 'boot', started: since, ended: now });

const nodeTraits = {
  ready: {},
  down: { ready: false },
  candidate: { labels: candidate },
  held: { labels: candidate, annotations: { [holdAnnotation]: 'debugging' } },
  draining: { labels: candidate, annotations: claim, cordoned: true },
  drainingForOldTemplate: {
    labels: candidate,
    annotations: { ...claim, [marks.target]: 'old' },
    cordoned: true,
  },
  succeeded: {
    labels: { ...selected, [marks.updateResult]: 'successful' },
    annotations: { ...claim, [marks.attempt]: attempt },
    cordoned: true,
  },
} satisfies Record<string, NodeTraits>;

/** By default, a machine is old and `Running`, and its node is ready. */
export interface MachineTraits {
  readonly isUpdated?: boolean;
  readonly phase?: MachinePhase;
  readonly lastOperation?: NonNullable<Machine['status']>['lastOperation'];
  readonly annotations?: Record<string, string>;
  readonly node?: keyof typeof nodeTraits;
}

export interface PoolTraits {
  /** The machines by name. Each node has the name of its machine. */
  readonly machines: Record<string, MachineTraits>;
  /** Default: the number of machines. */
  readonly replicas?: number;
  readonly maxSurge?: number;
  readonly orchestrationType?: 'Auto' | 'Manual';
  readonly paused?: boolean;
  readonly status?: MachineDeployment['status'];
  /** What to add to the set with the current template. */
  readonly newSet?: Pick<MachineSet, 'metadata' | 'status'>;
  readonly policy?: PoolPolicy;
}

/** Returns a pool whose `maxUnavailable` is 1, and whose progress deadline is ten minutes. */
export function poolWith(traits: PoolTraits): StepContext {
  const machines = Object.entries(traits.machines);
  const updatedCount = machines.filter(([, { isUpdated }]) => isUpdated).length;
  const snapshot = {
    deployments: [buildDeployment(traits)],
    machineSets: [
      buildSet('old', machines.length - updatedCount),
      buildSet('new', updatedCount, traits.newSet),
    ],
    machines: machines.map(([name, machine]) => buildMachine(name, machine)),
    nodes: machines.map(([name, machine]) => node(name, nodeTraits[machine.node ?? 'ready'])),
  };
  return getOrCreateContext(snapshot, traits.policy ?? {}, now);
}

function buildDeployment(traits: PoolTraits): MachineDeployment {
  const { maxSurge = 0, orchestrationType = 'Auto', paused = false, status = {} } = traits;
  return {
    metadata: { name: 'pool', uid: 'pool' },
    spec: {
      replicas: traits.replicas ?? Object.keys(traits.machines).length,
      paused,
      progressDeadlineSeconds: 600,
      revisionHistoryLimit: 0,
      strategy: {
        type: 'InPlaceUpdate',
        inPlaceUpdate: { maxUnavailable: 1, maxSurge, orchestrationType },
      },
      template: { spec: { class: { name: 'new' } } },
    },
    status,
  };
}

function buildSet(
  name: 'old' | 'new',
  replicas: number,
  more: PoolTraits['newSet'] = {},
): MachineSet {
  return {
    ...more,
    metadata: { name, uid: name, ...ownedBy('MachineDeployment', 'pool'), ...more.metadata },
    spec: { replicas, template: { spec: { class: { name } } } },
  };
}

function buildMachine(name: string, traits: MachineTraits): Machine {
  const { isUpdated, phase = 'Running', lastOperation, annotations = {} } = traits;
  const set = isUpdated ? 'new' : 'old';
  const labels = { [marks.machineNode]: name };
  return {
    metadata: { name, uid: name, labels, annotations, ...ownedBy('MachineSet', set) },
    spec: { class: { name: set } },
    status: { currentStatus: { phase }, ...(lastOperation && { lastOperation }) },
  };
}
