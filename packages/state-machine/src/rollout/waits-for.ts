import type { DrainRisk } from '../drain/risks.js';
import type { ConductorBlocker } from '../drivers/manual/types.js';
import type { PassedOver, SelectionStop } from './gates.js';

/** What a node waits for: its turn, a step of its update, a pod that resists the drain, or a repair. */
export type WaitsFor =
  | ConductorBlocker['code']
  | PassedOver['code']
  | SelectionStop
  | DrainRisk['kind']
  | 'IDLE'
  | 'START'
  | 'SELECTION'
  | 'SLOT'
  | 'DRAIN'
  | 'PODS_LEAVING'
  | 'VOLUMES'
  | 'MACHINE_CONTROLLER'
  | 'READY'
  | 'AGENT'
  | 'UNCONFIRMED'
  | 'MOVE'
  | 'DONE'
  | 'EVICTION_BLOCKED'
  | 'EVICTION_THROTTLED'
  | 'EVICTION_FORBIDDEN'
  | 'EVICTION_ERROR'
  | 'DRAIN_GIVEN_UP'
  | 'FAILED'
  | 'OVERDUE'
  | 'DELETION'
  | 'HOLD_IGNORED'
  | 'NODE_MISSING'
  | 'NODE_NOT_READY'
  | 'NODE_TAINTED'
  | 'NODE_UNREACHABLE'
  | 'REPLACEMENT_BLOCKED'
  | 'SELECTED_WITHOUT_CANDIDATE';
