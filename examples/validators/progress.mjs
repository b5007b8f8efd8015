// Reads the progress of an update from a Shoot's status.
import { updateProgress } from '@gardener-inplace/validation';
import { shootAt } from './objects.mjs';

const shoot = shootAt('1.36.2');
shoot.metadata.generation = 2;
shoot.status = {
  observedGeneration: 2,
  lastOperation: { type: 'Reconcile', state: 'Processing', progress: 80 },
  inPlaceUpdates: {
    pendingWorkerUpdates: { autoInPlaceUpdate: ['workers'], manualInPlaceUpdate: ['gpu'] },
  },
};

const { state, percent, pools } = updateProgress(shoot);
console.log(state, percent);
for (const { name, state, code } of pools) console.log(name, state, code);
