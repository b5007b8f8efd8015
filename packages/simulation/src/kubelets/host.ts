import { type Clock, sleep, systemClock } from '@gardener-inplace/kube-runtime';

/** The state of the machine that a kubelet runs on. */
export interface HostFacts {
  /** False while the machine reboots. */
  readonly isUp: boolean;
  readonly bootID: string;
  /** `PRETTY_NAME` of the os-release file. */
  readonly osImage: string;
  /** Version of the running kubelet, for example `1.36.2`. */
  readonly kubeletVersion: string;
  readonly featureGates?: Readonly<Record<string, boolean>>;
  readonly runtimeFeatures?: Readonly<Record<string, boolean>>;
  readonly cpuManagerPolicy?: string;
}

/** The machine that a simulated kubelet runs on. */
export interface Host {
  facts(): Promise<HostFacts>;
  /** Subscribes to changes and returns a function that unsubscribes. Without it, call `Kubelets.restart` after a change. */
  onChange?(listener: () => void): () => void;
}

/** Options of `MemoryHost.reboot`. */
export interface Reboot {
  /** Duration of the reboot. Default: 60,000. */
  readonly milliseconds?: number;
  /** What has changed after the reboot. */
  readonly facts?: Partial<Omit<HostFacts, 'isUp' | 'bootID'>>;
  /** Default: the system clock. */
  readonly clock?: Clock;
  readonly signal?: AbortSignal;
}

/** An in-memory host, for tests and large simulations. */
export interface MemoryHost extends Host {
  change(facts: Partial<HostFacts>): void;
  /** Resolves when the host is up again. If the signal aborts, the host stays down. */
  reboot(reboot?: Reboot): Promise<void>;
}

/**
 * Creates a host in memory.
 * @example const host = memoryHost({ osImage: 'Garden Linux 1592.1.0', kubeletVersion: '1.35.4' });
 */
export function memoryHost(start: Partial<HostFacts> & Pick<HostFacts, 'osImage' | 'kubeletVersion'>): MemoryHost {
  let current: HostFacts = { isUp: true, bootID: 'boot-1', ...start };
  let boots = 1;
  const listeners = new Set<() => void>();
  const change = (facts: Partial<HostFacts>): void => {
    current = { ...current, ...facts };
    for (const listener of listeners) listener();
  };
  return {
    facts: async () => current,
    onChange: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    change,
    reboot: async ({ milliseconds = 60_000, facts, clock = systemClock, signal } = {}) => {
      change({ isUp: false });
      await sleep(clock, milliseconds, signal);
      if (signal?.aborted) return;
      boots += 1;
      change({ ...facts, isUp: true, bootID: `boot-${boots}` });
    },
  };
}
