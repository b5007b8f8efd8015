import type { Pod, Taint } from '@gardener-inplace/api';
import { refuseMisspeltOptions } from '@gardener-inplace/api/internal';
import { type Clock, systemClock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';

/** The state of the machine that a kubelet runs on. */
export interface HostFacts {
  /** False while the machine reboots, or after it has died. */
  readonly isUp: boolean;
  /** Changes with every reboot. */
  readonly bootID: string;
  /** `PRETTY_NAME` of the os-release file. */
  readonly osImage: string;
  /** Version of the running kubelet, for example `1.36.2`. */
  readonly kubeletVersion: string;
  /**
   * The kubelet's gates, which decide the features that it declares. Default: those of its release.
   */
  readonly featureGates?: Readonly<Record<string, boolean>>;
  /** Flags of the container runtime that some declared features need. */
  readonly runtimeFeatures?: Readonly<Record<string, boolean>>;
  /** The kubelet's setting, which some declared features depend on. */
  readonly cpuManagerPolicy?: string;
  /**
   * Entries of the Node's `status.allocatable`, as in `{ 'nvidia.com/gpu': '0' }`. They override
   * those given to `join`.
   */
  readonly allocatable?: Readonly<Record<string, string>>;
  /**
   * Node conditions besides `Ready`, as in `{ KernelDeadlock: true }`. One that is no longer listed
   * keeps its last status.
   */
  readonly conditions?: Readonly<Record<string, boolean>>;
  /** Taints that a health monitor keeps on the Node while they are listed. They evict no pods. */
  readonly taints?: readonly Taint[];
  /**
   * How a pod runs on this host. `rejected` fails it with UnexpectedAdmissionError. `unready` fails
   * its readiness probe. With `crash-looping` its containers exit with 1 every five minutes. With
   * `completing` they exit with 0 every ten, and the pod stays ready. Default: `healthy`.
   */
  readonly podBehavior?: (
    pod: Pod,
  ) => 'healthy' | 'rejected' | 'unready' | 'crash-looping' | 'completing';
}

/** The machine that a simulated kubelet runs on. */
export interface Host {
  /** Reads the current state of the machine. */
  facts(): Promise<HostFacts>;
  /**
   * Subscribes to changes and returns a function that unsubscribes. Without it, call
   * `Kubelets.restart` after a change.
   */
  onChange?(listener: () => void): () => void;
}

/** Options of `MemoryHost.reboot`. */
export interface Reboot {
  /** Duration of the reboot. Default: 60,000. */
  readonly milliseconds?: number;
  /** What has changed after the reboot. With `isUp: false` the host does not come back. */
  readonly facts?: Partial<Omit<HostFacts, 'bootID'>>;
  /**
   * What changes so many milliseconds after the reboot, unless the host reboots again first.
   * Default: nothing.
   */
  readonly later?: {
    readonly milliseconds: number;
    readonly facts: Partial<Omit<HostFacts, 'bootID'>>;
  };
  /** Default: the system clock. */
  readonly clock?: Clock;
  readonly signal?: AbortSignal;
}

/** An in-memory host, for tests and large simulations. */
export interface MemoryHost extends Host {
  /** Changes the state at once, without a reboot, and notifies the kubelet. */
  change(facts: Partial<HostFacts>): void;
  /** Resolves when the reboot is over. If the signal aborts, the host stays down. */
  reboot(reboot?: Reboot): Promise<void>;
}

/**
 * Creates the machine behind a simulated kubelet. A test can reboot it or change its state.
 * @example const host = memoryHost({ osImage: 'Garden Linux 1592.1.0', kubeletVersion: '1.35.4' });
 */
export function memoryHost(
  start: Partial<HostFacts> & Pick<HostFacts, 'osImage' | 'kubeletVersion'>,
): MemoryHost {
  refuseMisspeltOptions('memoryHost', start, [
    'isUp',
    'bootID',
    'osImage',
    'kubeletVersion',
    'featureGates',
    'runtimeFeatures',
    'cpuManagerPolicy',
    'allocatable',
    'conditions',
    'taints',
    'podBehavior',
  ]);
  let current: HostFacts = { isUp: true, bootID: 'boot-1', ...start };
  let boots = 1;
  let reboots = 0;
  const listeners = new Set<() => void>();
  const change = (facts: Partial<HostFacts>): void => {
    current = { ...current, ...facts };
    for (const listener of listeners) listener();
  };
  return {
    facts: async () => current,
    onChange: (listener) => {
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
      };
    },
    change,
    reboot: async ({ milliseconds = 60_000, facts, later, clock = systemClock, signal } = {}) => {
      reboots += 1;
      const reboot = reboots;
      change({ isUp: false });
      await sleep(clock, milliseconds, signal);
      if (signal?.aborted) return;
      boots += 1;
      change({ ...facts, isUp: facts?.isUp ?? true, bootID: `boot-${boots}` });
      if (later === undefined) return;
      void sleep(clock, later.milliseconds, signal).then(() => {
        if (reboot === reboots && !signal?.aborted) change(later.facts);
      });
    },
  };
}
