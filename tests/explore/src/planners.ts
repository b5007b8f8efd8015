// The functions that the explorer examines. `mutate` copies this file, with what it imports.
export {
  assignmentOf,
  attemptPatch,
  readiness,
  resultPatch,
} from '@gardener-inplace/node-state/agent';
export {
  explain,
  planConductor,
  planNodes,
  planPool,
  setAsideWrite,
} from '@gardener-inplace/rollout';
export { templateHashOf } from '@gardener-inplace/rollout/internal';
export { planInPlacePool } from '@gardener-inplace/rollout/nodes';
