// The table of the gates about the policy and about the health of updated nodes. A row is a gate,
// and a column is a purpose for which the planner asks, such as starting the next node. A cell says
// whether that gate applies to that purpose. Write a gate about the policy in policy.ts, one about
// updated nodes in health.ts, and one about the soak or the trial in ../proof/blockers.ts.
//
// In a forecast, these gates see only some of the nodes, and do not hold back a node that a user
// has selected. If that would make the forecast wrong for a new gate, use `nodeGates` or
// `poolGates` in gates.ts instead.
import type { Blocker } from '../../objects/blocker.js';
import type { Observation } from '../observation.js';
import {
  canariesUnproven,
  nextCanaryAlone,
  tooManyFailedTrials,
  trialRunning,
} from '../proof/blockers.js';
import {
  confirmedUnhealthyNode,
  failedUnderLoad,
  failingPods,
  podUnplaced,
  unhealthyCanaries,
  unhealthyNodes,
  unsettledNodes,
} from './health.js';
import {
  canaryFailed,
  canaryUnavailable,
  pauseBetweenWaves,
  podsNotReady,
  tooManyFailures,
  waveUpdating,
  windowClosed,
} from './policy.js';
import { stabilizingWorkload, versionStop } from './version-stop.js';

/** The columns of the table, from left to right. */
export const purposes = [
  // May a node start?
  'next', // The next node in line.
  'fix', // A node whose update may fix the problem, so it does not wait for the problem to end.
  'workloadTrial', // A node that is drained to try a workload, and is not updated.
  'byUser', // A node that a user has selected. The user has chosen the time too.
  'byUserFix', // A node that a user has selected, and whose update may be a fix.
  'reregistered', // A lost node that has registered again. It has kept its slot.
  'reregisteredFix', // A node that has registered again, and whose update may be a fix.

  // May a node go on? These columns do not apply to a fix, to a node that a user has selected, or
  // to one that is half updated: see steps/cancel-drain.ts.
  'drain', // A blocker cancels the drain, and withdraws a slot that is not in use yet.
  'workloadTrialDrain', // A blocker cancels the drain of a workload trial.
  'update', // A blocker makes a drained node wait for its update.

  // Is the pool complete?
  'end', // No node is left to start.
  'idle', // A recurring pool is between two rounds.
] as const;

export type Purpose = (typeof purposes)[number];

type Cells<Columns extends readonly Purpose[]> = { readonly [Index in keyof Columns]: boolean };

/** A row that lacks a cell does not compile. */
type Row = readonly [
  gate: (observation: Observation) => Blocker | undefined,
  ...applies: Cells<typeof purposes>,
];

const X = true;
const _ = false;

/**
 * `X`: the gate applies. Users see the first blocker of a column, so failures come before planned
 * waits.
 *
 * The five rows from `unhealthyNodes` on ask about the same findings, more or less strictly, so a
 * column needs at most one of them.
 */
// oxfmt-ignore
const rows: readonly Row[] = [
  // oxlint-disable-next-line plain/comment-width -- the head of a grid cannot be wrapped
  //                       next  fix  workloadTrial  byUser  byUserFix  reregistered  reregisteredFix    drain  workloadTrialDrain  update    end  idle
  [tooManyFailures,        X,    X,   X,             _,      _,         X,            X,                 X,     X,                  _,        _,   _],
  [canaryFailed,           X,    X,   X,             _,      _,         _,            _,                 X,     X,                  _,        X,   _],
  [canaryUnavailable,      X,    X,   _,             _,      _,         _,            _,                 _,     _,                  _,        X,   _],
  [failedUnderLoad,        _,    _,   _,             _,      _,         _,            _,                 X,     X,                  _,        _,   _],
  [versionStop,            X,    _,   _,             X,      _,         X,            _,                 X,     _,                  _,        X,   X],
  [canariesUnproven,       X,    X,   _,             _,      _,         _,            _,                 _,     _,                  _,        X,   _],
  [tooManyFailedTrials,    X,    X,   _,             _,      _,         _,            _,                 _,     _,                  _,        _,   _],
  [trialRunning,           X,    X,   X,             _,      _,         _,            _,                 _,     _,                  _,        _,   _],
  [waveUpdating,           X,    X,   X,             _,      _,         _,            _,                 _,     _,                  _,        _,   _],
  [podsNotReady,           X,    _,   X,             _,      _,         _,            _,                 _,     _,                  _,        X,   _],
  [unhealthyNodes,         X,    _,   X,             X,      _,         X,            _,                 _,     _,                  _,        _,   _],
  [unhealthyCanaries,      _,    X,   _,             _,      _,         _,            _,                 _,     _,                  _,        _,   _],
  [failingPods,            _,    _,   _,             _,      _,         _,            _,                 _,     _,                  X,        _,   _],
  [unsettledNodes,         _,    _,   _,             _,      _,         _,            _,                 _,     _,                  _,        X,   _],
  [confirmedUnhealthyNode, _,    _,   _,             _,      _,         _,            _,                 _,     _,                  _,        _,   X],
  [stabilizingWorkload,    X,    _,   X,             X,      _,         X,            _,                 _,     _,                  X,        X,   _],
  [nextCanaryAlone,        X,    X,   _,             X,      _,         _,            _,                 _,     _,                  _,        _,   _],
  [podUnplaced,            _,    _,   _,             _,      _,         _,            _,                 _,     _,                  _,        X,   _],
  [pauseBetweenWaves,      X,    X,   X,             _,      _,         _,            _,                 _,     _,                  _,        _,   _],
  [windowClosed,           X,    X,   X,             _,      _,         X,            X,                 _,     _,                  _,        _,   _],
];

/** Asks the gates that apply to a purpose from top to bottom, and returns the first blocker. */
export function blockerFor(purpose: Purpose, observation: Observation): Blocker | undefined {
  // A row begins with its gate, and the cells follow.
  const column = 1 + purposes.indexOf(purpose);

  for (const row of rows) {
    if (row[column] !== X) continue;

    const [gate] = row;
    const blocker = gate(observation);
    if (blocker !== undefined) return blocker;
  }
  return undefined;
}

/** Whether the pool has a problem that another update could end. */
export function hasSomethingToFix(observation: Observation): boolean {
  const problem =
    versionStop(observation) ?? unhealthyNodes(observation) ?? stabilizingWorkload(observation);
  return problem !== undefined;
}
