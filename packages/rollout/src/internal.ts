// Unsupported: any release may change these names. They are decisions of the controller and the
// plugin, which depend on the exact version of this package. Their arguments are not checked.

export {
  doesGardenerSelect,
  drainPolicyForMachine,
  isDrainedByGardener,
} from './drivers/machines/who-acts.js';
export { mergeConductorReport } from './public/merge-reports.js';
