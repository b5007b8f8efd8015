import {
  isInPlace,
  isManualInPlace,
  toPlain,
  type Input,
  type Shoot,
  type ShootWorker,
} from '@gardener-inplace/api';
import { entriesOf, isMembers, memberAt, textOf, type Members } from '../model/input.js';
import { isUnmanaged, readShoot } from '../model/shoot.js';
import { mapPools, withDeepDefaults } from './edits.js';

const poolsOf = (shoot: unknown): readonly unknown[] =>
  entriesOf(memberAt(shoot, 'spec', 'provider', 'workers'));

const hasBinding = (shoot: unknown): boolean =>
  (memberAt(shoot, 'spec', 'credentialsBindingName') ??
    memberAt(shoot, 'spec', 'secretBindingName')) !== undefined;

/** A section that is filled in only as a whole: in one that is given, an omitted flag is false. */
const ifAbsent = (parent: unknown, name: string, section: Members): Members =>
  memberAt(parent, name) === undefined ? { [name]: section } : {};

function strategyDefaults(pool: Members, defaultStrategy: string): Members {
  const strategy = textOf(memberAt(pool, 'updateStrategy') ?? defaultStrategy);
  const bounds = isInPlace(strategy)
    ? { maxSurge: 0, maxUnavailable: 1 }
    : { maxSurge: 1, maxUnavailable: 0 };
  return {
    updateStrategy: defaultStrategy,
    ...(!isManualInPlace(strategy) && bounds),
    ...ifAbsent(pool, 'systemComponents', { allow: true }),
    ...(isInPlace(strategy) && { machineControllerManager: { disableHealthTimeout: true } }),
  };
}

/**
 * Applies a pool's defaults: update strategy, surge and unavailability limits, health timeout and
 * system components. Values that are set are kept, including 0 and false. A manual pool gets no
 * limits. For all pools, use `defaultShoot`.
 *
 * @source Gardener, `SetDefaults_Worker`
 */
export function defaultPool(pool: Input<ShootWorker>): ShootWorker {
  const plain = toPlain<ShootWorker>(pool);
  return isMembers(plain)
    ? (withDeepDefaults(plain, strategyDefaults(plain, 'AutoRollingUpdate')) as ShootWorker)
    : plain;
}

const swapDefaults = (kubelet: unknown): Members =>
  memberAt(kubelet, 'failSwapOn') === false &&
  memberAt(kubelet, 'featureGates', 'NodeSwap') === true
    ? { memorySwap: { swapBehavior: 'LimitedSwap' } }
    : { failSwapOn: true };

/**
 * Applies the API's defaults to every pool. Call it before validating, because rules only see the
 * values that are present. Malformed entries are left unchanged. `judgeShoot` does this for you,
 * and returns the result as `shoot`.
 *
 * ```ts
 * validateShootCreate(defaultShoot(shoot), { featureGates: { InPlaceNodeUpdates: true } });
 * ```
 * @source Gardener, `SetDefaults_Shoot` and `SetDefaults_Worker`
 */
export const defaultShoot = (shoot: Input<Shoot>): Shoot => withPoolDefaults(toPlain<Shoot>(shoot));

function withPoolDefaults(shoot: Shoot): Shoot {
  // Machines that Gardener did not create can't be replaced.
  const strategy = isUnmanaged(readShoot(shoot, 'shipped'))
    ? 'AutoInPlaceUpdate'
    : 'AutoRollingUpdate';
  return mapPools(shoot, (pool) => {
    const kubelet = memberAt(pool, 'kubernetes', 'kubelet');
    return withDeepDefaults(pool, {
      ...strategyDefaults(pool, strategy),
      ...ifAbsent(pool, 'cri', { name: 'containerd' }),
      ...(isMembers(kubelet) && { kubernetes: { kubelet: swapDefaults(kubelet) } }),
    });
  }) as Shoot;
}

/**
 * Only the Shoot's kubelet section gets all of these; a pool's own section gets the swap defaults
 * alone.
 */
function kubeletDefaults(kubelet: unknown): Members {
  const parallelPulls = memberAt(kubelet, 'maxParallelImagePulls');
  return {
    ...swapDefaults(kubelet),
    imageMinimumGCAge: '2m0s',
    imageMaximumGCAge: '0s',
    imageGCHighThresholdPercent: 50,
    imageGCLowThresholdPercent: 40,
    serializeImagePulls: typeof parallelPulls !== 'number' || parallelPulls < 2,
  };
}

/**
 * A new Shoot gets two addresses per pod. The size can't change later, and `kubectl apply` leaves
 * it in the object that it sends, so a manifest that omits it is given the stored size.
 */
function nodeRangeDefaults(shoot: unknown, old: unknown): Members {
  const stored = memberAt(old, 'spec', 'kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSize');
  if (typeof stored === 'number') return { nodeCIDRMaskSize: stored };
  const families = entriesOf(memberAt(shoot, 'spec', 'networking', 'ipFamilies'));
  const maxPodsIn = (specOrPool: unknown, otherwise: number): number => {
    const maxPods = memberAt(specOrPool, 'kubernetes', 'kubelet', 'maxPods');
    return typeof maxPods === 'number' ? maxPods : otherwise;
  };
  const most = poolsOf(shoot).reduce<number>(
    (max, pool) => Math.max(max, maxPodsIn(pool, 0)),
    maxPodsIn(memberAt(shoot, 'spec'), 110),
  );
  return most > 0 && (families.length === 0 || families.includes('IPv4'))
    ? { nodeCIDRMaskSize: 31 - Math.ceil(Math.log2(most)) }
    : {};
}

/**
 * These do not affect nodes. They matter where whole specs are compared: in deletion, in migration,
 * and to see that nothing changed.
 */
const controlPlaneDefaults = {
  purpose: 'evaluation',
  schedulerName: 'default-scheduler',
  kubernetes: {
    kubeAPIServer: {
      requests: { maxNonMutatingInflight: 400, maxMutatingInflight: 200 },
      eventTTL: '1h0m0s',
      logging: { verbosity: 2 },
      encryptionConfig: { provider: { type: 'aescbc' } },
    },
  },
};

/**
 * {@link defaultShoot}, and the API's defaults outside the pools. Left out: the random maintenance
 * window, tolerations, and optional sections such as autoscalers.
 */
export function withApiDefaults(shoot: Shoot, old?: unknown): unknown {
  const spec = memberAt(shoot, 'spec');
  const maintenance = ifAbsent(memberAt(spec, 'maintenance'), 'autoUpdate', {
    kubernetesVersion: true,
  });
  const defaulted = withDeepDefaults(withPoolDefaults(shoot), {
    spec: { ...controlPlaneDefaults, maintenance, networking: { ipFamilies: ['IPv4'] } },
  });
  if (poolsOf(shoot).length === 0) return defaulted;
  return withDeepDefaults(defaulted, {
    spec: {
      kubernetes: {
        kubelet: kubeletDefaults(memberAt(spec, 'kubernetes', 'kubelet')),
        kubeAPIServer: {
          defaultNotReadyTolerationSeconds: 300,
          defaultUnreachableTolerationSeconds: 300,
        },
        kubeControllerManager: { nodeMonitorGracePeriod: '40s', ...nodeRangeDefaults(shoot, old) },
        kubeScheduler: { profile: 'balanced' },
        kubeProxy: { mode: 'IPTables', enabled: true },
      },
      provider: {
        workersSettings: ifAbsent(memberAt(spec, 'provider', 'workersSettings'), 'sshAccess', {
          enabled: true,
        }),
      },
      systemComponents: { coreDNS: { autoscaling: { mode: 'horizontal' } } },
      ...(hasBinding(shoot) && { maintenance: { autoUpdate: { machineImageVersion: true } } }),
    },
  });
}
