import { nodeNamed, poolFacts } from '../invariants/facts.js';
import type { Stored } from '../store/content.js';
import { edited, ofKind } from './edit.js';
import type { Model } from './model.js';
import type { State } from './state.js';
import type { Deed } from './step.js';

const running = { conditions: [{ type: 'Ready', status: 'True' }], containerStatuses: null };
const crashing = {
  conditions: [{ type: 'Ready', status: 'False' }],
  containerStatuses: [{ name: 'driver', state: { waiting: { reason: 'CrashLoopBackOff' } } }],
};

/** A pod of a DaemonSet, which stays on its node through the update. */
export const driver = (nodeName: string): Stored => ({
  kind: 'Pod',
  metadata: {
    name: `driver-${nodeName}`,
    namespace: 'default',
    uid: `uid-driver-${nodeName}`,
    ownerReferences: [
      {
        apiVersion: 'apps/v1',
        kind: 'DaemonSet',
        name: 'driver',
        uid: 'uid-driver',
        controller: true,
      },
    ],
  },
  spec: { nodeName },
  status: { phase: 'Running', ...running },
});

export const isCrashing = ({ status }: Stored): boolean =>
  status?.['containerStatuses'] !== undefined;

/** The pod on an updated canary starts to crash, which is a fault, or recovers. */
export function driverDeeds(
  { configuration }: Model,
  state: State,
  faultsLeft: number,
): readonly Deed[] {
  if (configuration.soak !== true) return [];
  return ofKind(state.target, 'Pod').flatMap(({ key, object }): Deed | [] => {
    const deed = (words: string, status: object, faults: number): Deed => ({
      actor: 'kubelet',
      words: () => `${words} ${key}`,
      change: { target: edited(state.target, key, { status }) },
      faults,
    });
    if (isCrashing(object)) return deed('recovers', running, 0);
    const node = nodeNamed(state, String(object.spec?.['nodeName']));
    const isOnCanary =
      node?.lastUpdate !== undefined &&
      !node.isCandidate &&
      poolFacts(state).canaries.includes(node.name);
    return isOnCanary && faultsLeft > 0 ? deed('backs off from restarting', crashing, 1) : [];
  });
}
