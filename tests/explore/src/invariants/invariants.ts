import { calledOff } from '../model/cancellations.js';
import { availability } from './availability.js';
import { canaryHealth } from './canary.js';
import type { Invariant } from './invariant.js';
import { conservation, tieToTarget } from './machines.js';
import { cordonOwnership, foreignMarks, labels, order, wantedTarget } from './node.js';
import { budget, consent, halt } from './selection.js';

/**
 * The architecture's invariants that a single step can break; `judge` and `search/progress` examine
 * progress and restart.
 */
export const invariants: readonly Invariant[] = [
  budget,
  availability,
  order,
  labels,
  cordonOwnership,
  tieToTarget,
  wantedTarget,
  conservation,
  halt,
  consent,
  calledOff,
  foreignMarks,
  canaryHealth,
];
