import { memberAt } from '../unknown-value.js';
import type { Pool } from './pool.js';
import type { ShootView } from './shoot-view.js';

/** Whether the nodes of this pool run the Shoot's own control plane. */
export const runsControlPlane = ({ worker }: Pool): boolean =>
  worker['controlPlane'] !== undefined && memberAt(worker, 'controlPlane') !== undefined;

/** Whether the control plane runs on one of the Shoot's pools instead of a seed. */
export const isSelfHosted = ({ pools }: ShootView): boolean => pools.some(runsControlPlane);

/** Whether the Shoot is self-hosted on machines that Gardener does not create: it has no infrastructure credentials. */
export const isUnmanaged = (shoot: ShootView): boolean =>
  isSelfHosted(shoot) &&
  memberAt(shoot.spec, 'credentialsBindingName') === undefined &&
  memberAt(shoot.spec, 'secretBindingName') === undefined;
