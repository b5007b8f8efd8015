import { breadthFirst } from '../search/breadth-first.js';
import type { Outcome } from '../search/finding.js';
import type { Subject } from '../subject.js';
import { initialWorld } from './cluster.js';
import { reconcile } from './controller.js';
import { stepsOf } from './steps.js';
import type { Disturbance, InPlacePoolConfiguration } from './world.js';

type Size = Omit<InPlacePoolConfiguration, 'name' | 'disturbances' | 'cap'>;

export function inPlacePool(
  size: Partial<Size>,
  ...disturbances: readonly Disturbance[]
): InPlacePoolConfiguration {
  const {
    nodes = 3,
    maxUnavailable = 2,
    hasCanary = true,
    badKernel = 'none',
    replicas = nodes,
    faults = 1,
  } = size;
  const name = [
    `InPlacePool of ${nodes} hosts`,
    `limit ${maxUnavailable}`,
    hasCanary ? 'a canary' : 'no canary',
    replicas === 'DaemonSet' ? 'a DaemonSet' : `${replicas} pods`,
    badKernel === 'none' ? 'good kernels' : `kernel ${badKernel} is bad`,
    `at most ${faults} of ${disturbances.join('/')}`,
  ].join(', ');
  return {
    name,
    nodes,
    maxUnavailable,
    hasCanary,
    badKernel,
    replicas,
    faults,
    disturbances,
    cap: Infinity,
  };
}

export function inPlacePoolConfigurations(isDeep: boolean): readonly InPlacePoolConfiguration[] {
  const one = isDeep ? 2 : 1;
  const two = one + 1;
  return [
    inPlacePool({ nodes: 4, badKernel: 1, faults: one }, 'downgrade', 'repair'),
    inPlacePool({ badKernel: 2, faults: two }, 'downgrade', 'pause'),
    inPlacePool({ badKernel: 1, replicas: 'DaemonSet', faults: one }, 'downgrade', 'join'),
    inPlacePool({ badKernel: 2, faults: one }, 'join'),
    inPlacePool({ hasCanary: false, nodes: 4, badKernel: 1, faults: one }, 'downgrade', 'repair'),
    inPlacePool({ hasCanary: false, maxUnavailable: 1, badKernel: 1, faults: one }, 'join'),
    inPlacePool({ hasCanary: false, nodes: 4, faults: one }, 'outage'),
    inPlacePool({ faults: one }, 'outage', 'join'),
    inPlacePool({ faults: one }, 'early outage'),
    inPlacePool({ badKernel: 2, faults: two }, 'cancel'),
    inPlacePool({ replicas: 'DaemonSet', faults: two }, 'pause', 'late crash'),
  ];
}

export function exploreInPlacePool(
  subject: Subject,
  configuration: InPlacePoolConfiguration,
): Outcome {
  const model = { subject, configuration };
  return breadthFirst({
    name: configuration.name,
    cap: configuration.cap,
    start: reconcile(model, initialWorld(model)),
    textOf: (world) => JSON.stringify(world),
    stepsOf: (world) => stepsOf(model, world),
  });
}
