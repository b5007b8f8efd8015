// Applies the static defaults of Gardener's Shoot API, which need no CloudProfile.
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

/**
 * Applies a pool's defaults: update strategy, surge and unavailability limits, health timeout and
 * system components. Values that are set are kept, including 0 and false. A manual pool gets no
 * limits.
 *
 * @source Gardener, `SetDefaults_Worker`
 */
export function defaultPool(pool: Input<ShootWorker>): ShootWorker {
  const plain = toPlain<ShootWorker>(pool);
  return isMembers(plain)
    ? (withDeepDefaults(plain, strategyDefaults(plain, 'AutoRollingUpdate')) as ShootWorker)
    : plain;
}

/**
 * Applies {@link withPoolDefaults} and the API's defaults outside the pools. It omits the random
 * maintenance window, tolerations, and optional sections such as autoscalers.
 */
export function withApiDefaults(shoot: Shoot, old?: unknown): unknown {
  const spec = memberAt(shoot, 'spec');
  const maintenance = defaultIfAbsent(memberAt(spec, 'maintenance'), 'autoUpdate', {
    kubernetesVersion: true,
  });
  const defaulted = withDeepDefaults(withPoolDefaults(shoot), {
    spec: { ...controlPlaneDefaults, maintenance, networking: { ipFamilies: ['IPv4'] } },
  });
  if (poolsOf(shoot).length === 0) return defaulted;

  const workersSettings = memberAt(spec, 'provider', 'workersSettings');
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
        workersSettings: defaultIfAbsent(workersSettings, 'sshAccess', { enabled: true }),
      },
      systemComponents: { coreDNS: { autoscaling: { mode: 'horizontal' } } },
      ...(hasBinding(shoot) && { maintenance: { autoUpdate: { machineImageVersion: true } } }),
    },
  });
}

/**
 * Applies the API's defaults to every pool. Malformed entries are left unchanged.
 *
 * @source Gardener, `SetDefaults_Shoot` and `SetDefaults_Worker`
 */
export function withPoolDefaults(shoot: Shoot): Shoot {
  // Machines that Gardener did not create can't be replaced.
  const strategy = isUnmanaged(readShoot(shoot, 'shipped'))
    ? 'AutoInPlaceUpdate'
    : 'AutoRollingUpdate';
  return mapPools(shoot, (pool) => {
    const kubelet = memberAt(pool, 'kubernetes', 'kubelet');
    return withDeepDefaults(pool, {
      ...strategyDefaults(pool, strategy),
      ...defaultIfAbsent(pool, 'cri', { name: 'containerd' }),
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

/** The kubelet's default for `maxPods`. */
const defaultMaxPods = 110;
const ipv4AddressBits = 32;

/** Defaults `nodeCIDRMaskSize`, the size of each node's range of pod addresses. */
function nodeRangeDefaults(shoot: unknown, old: unknown): Members {
  // The size can't change, and `kubectl apply` leaves it in the object that it sends. So a manifest
  // that omits the size gets the stored one.
  const stored = memberAt(old, 'spec', 'kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSize');
  if (typeof stored === 'number') return { nodeCIDRMaskSize: stored };

  const families = entriesOf(memberAt(shoot, 'spec', 'networking', 'ipFamilies'));
  const usesIpv4 = families.length === 0 || families.includes('IPv4');
  const highestMaxPods = poolsOf(shoot).reduce<number>(
    (highest, pool) => Math.max(highest, maxPodsOf(pool) ?? 0),
    maxPodsOf(memberAt(shoot, 'spec')) ?? defaultMaxPods,
  );
  if (usesIpv4 && highestMaxPods > 0) {
    // The extra bit gives each node two addresses per pod.
    const hostBits = Math.ceil(Math.log2(highestMaxPods)) + 1;
    return { nodeCIDRMaskSize: ipv4AddressBits - hostBits };
  }
  return {};
}

function maxPodsOf(specOrPool: unknown): number | undefined {
  const maxPods = memberAt(specOrPool, 'kubernetes', 'kubelet', 'maxPods');
  return typeof maxPods === 'number' ? maxPods : undefined;
}

/**
 * Defaults that do not affect nodes. They are needed where whole specs are compared: during a
 * deletion or migration, and to tell whether an update changes anything.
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
 * A kubelet that turns `failSwapOn` off and the feature gate `NodeSwap` on gets limited swap. For
 * any other kubelet, `failSwapOn` defaults to true.
 */
const swapDefaults = (kubelet: unknown): Members =>
  memberAt(kubelet, 'failSwapOn') === false &&
  memberAt(kubelet, 'featureGates', 'NodeSwap') === true
    ? { memorySwap: { swapBehavior: 'LimitedSwap' } }
    : { failSwapOn: true };

const poolsOf = (shoot: unknown): readonly unknown[] =>
  entriesOf(memberAt(shoot, 'spec', 'provider', 'workers'));

const hasBinding = (shoot: unknown): boolean =>
  (memberAt(shoot, 'spec', 'credentialsBindingName') ??
    memberAt(shoot, 'spec', 'secretBindingName')) !== undefined;

/** Defaults a section only if it is absent. In a section that is set, an omitted flag is false. */
const defaultIfAbsent = (parent: unknown, name: string, section: Members): Members =>
  memberAt(parent, name) === undefined ? { [name]: section } : {};

function strategyDefaults(pool: Members, defaultStrategy: string): Members {
  const strategy = textOf(memberAt(pool, 'updateStrategy') ?? defaultStrategy);
  const bounds = isInPlace(strategy)
    ? { maxSurge: 0, maxUnavailable: 1 }
    : { maxSurge: 1, maxUnavailable: 0 };
  return {
    updateStrategy: defaultStrategy,
    ...(!isManualInPlace(strategy) && bounds),
    ...defaultIfAbsent(pool, 'systemComponents', { allow: true }),
    ...(isInPlace(strategy) && { machineControllerManager: { disableHealthTimeout: true } }),
  };
}
