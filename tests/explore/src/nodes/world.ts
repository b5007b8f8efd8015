// The caller stores the record in a ConfigMap with a precondition, and drops the plan if that
// fails. The target and the nodes that are set aside are in another object, so a caller may act on
// an old target with a current record.
// A candidate that leaves the pool before it has a slot keeps its label and the autoscaler's
// annotation, because they cannot be told from those of its new pool.
import { canaryHealth } from '../invariants/canary.js';
import { cordonOwnership, foreignMarks, order, wantedTarget } from '../invariants/node.js';
import { calledOff } from '../model/cancellations.js';
import { stateWith } from '../model/initial.js';
import type { World } from '../model/model.js';
import { decide } from './caller.js';
import { deeds, isAccountedFor, isLostIfDeleted, remedies } from './deeds.js';
import { completion, consent, halt, judge, limit, tieToTarget } from './invariants.js';

/** Nodes without Machines, under a caller of `planNodes`. They run `v1`, and the target is `v2`. */
export const nodesWorld: World = {
  start: ({ configuration }) =>
    stateWith(configuration, [
      { kind: 'Pool', metadata: { name: 'pool' }, spec: { class: { name: 'v2' } } },
      { kind: 'ConfigMap', metadata: { name: 'record' } },
    ]),
  decide,
  deeds,
  remedies,
  isLostIfDeleted,
  isAccountedFor,
  invariants: [
    limit,
    order,
    cordonOwnership,
    tieToTarget,
    wantedTarget,
    halt,
    consent,
    calledOff,
    foreignMarks,
    canaryHealth,
    completion,
  ],
  judge,
};
