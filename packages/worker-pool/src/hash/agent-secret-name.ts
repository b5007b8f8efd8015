import {
  effectiveKubelet,
  effectiveKubernetesVersion,
  toPlain,
  type Input,
  type Result,
  type Shoot,
  type ShootWorker,
} from '@gardener-inplace/api';
import { refuseKind, refuseShoot } from '../values.js';
import type { Credentials } from './hash-item.js';
import {
  operatingSystemConfigKey,
  type OperatingSystemConfigKeyInput,
} from './operating-system-config-key.js';

/** What names a pool's OperatingSystemConfig, taken from its Shoot. @internal */
export const buildKeyInput = (
  shoot: Shoot,
  pool: ShootWorker,
  credentials: Credentials | undefined,
): OperatingSystemConfigKeyInput => ({
  poolName: pool?.name,
  updateStrategy: pool?.updateStrategy,
  kubernetesVersion: effectiveKubernetesVersion(shoot, pool),
  machineType: pool?.machine?.type,
  machineImage: pool?.machine?.image,
  volume: pool?.volume,
  criName: pool?.cri?.name,
  kubelet: effectiveKubelet(shoot, pool),
  credentials,
  nodeLocalDNS: shoot?.spec?.systemComponents?.nodeLocalDNS?.enabled,
  kubeProxy: shoot?.spec?.kubernetes?.kubeProxy,
});

/**
 * Name of the Secret that carries a pool's OperatingSystemConfig to its nodes.
 *
 * ```ts
 * agentSecretNameOf(shoot, pool); // { ok: true, value: 'gardener-node-agent-pool-a' }
 * ```
 * @source {@link operatingSystemConfigKey}
 */
export function agentSecretNameOf(
  shootInput: Input<Shoot>,
  poolInput: Input<ShootWorker>,
): Result<string> {
  const refusal = refuseShoot(shootInput) ?? refuseKind(poolInput, 'pool');
  if (refusal) return refusal;

  const shoot = toPlain<Shoot>(shootInput);
  const pool = toPlain<ShootWorker>(poolInput);
  return operatingSystemConfigKey(buildKeyInput(shoot, pool, shoot?.status?.credentials));
}
