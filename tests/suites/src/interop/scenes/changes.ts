import type { Shoot, ShootWorker } from '@gardener-inplace/api';

/** What somebody asks for next. */
export interface Change {
  readonly title: string;
  of(shoot: Shoot): Shoot;
}

const withPools = (shoot: Shoot, change: (pool: ShootWorker) => ShootWorker): Shoot => ({
  ...shoot,
  spec: {
    ...shoot.spec,
    provider: { ...shoot.spec.provider, workers: (shoot.spec.provider.workers ?? []).map(change) },
  },
});

/** Another operating system: machines reboot. */
export const image = (version: string): Change => ({
  title: `image ${version}`,
  of: (shoot) =>
    withPools(shoot, (pool) => ({
      ...pool,
      machine: { ...pool.machine, image: { ...pool.machine.image, version } },
    })),
});

/** Another minor of the kubelet. */
export const kubernetes = (version: string): Change => ({
  title: `Kubernetes ${version}`,
  of: (shoot) => ({
    ...shoot,
    spec: { ...shoot.spec, kubernetes: { ...shoot.spec.kubernetes, version } },
  }),
});

const kubeletSettings = (title: string, fields: object): Change => {
  const withFields = <T extends { readonly kubelet?: object }>(settings: T): T => ({
    ...settings,
    kubelet: { ...settings.kubelet, ...fields },
  });
  return {
    title,
    of: (shoot) => {
      // A pool's own settings replace those of the Shoot as a whole.
      const changed = withPools(shoot, (pool) =>
        pool.kubernetes?.kubelet ? { ...pool, kubernetes: withFields(pool.kubernetes) } : pool,
      );
      return {
        ...changed,
        spec: { ...changed.spec, kubernetes: withFields(changed.spec.kubernetes) },
      };
    },
  };
};

/** Other reserved resources: each node is drained and its kubelet restarted. */
export const reserved = (memory: string): Change =>
  kubeletSettings(`${memory} reserved for the kubelet`, { kubeReserved: { memory } });

/** A kubelet setting that needs no drain. */
export const maxPods = (pods: number): Change =>
  kubeletSettings(`maxPods ${pods}`, { maxPods: pods });

/** Another lower limit for the size of each pool: no node is updated. */
export const minimum = (machines: number): Change => ({
  title: `a minimum of ${machines}`,
  of: (shoot) => withPools(shoot, (pool) => ({ ...pool, minimum: machines })),
});

/** Settings that are copied to the machines and start no update. */
export const machineSettings = (settings: ShootWorker['machineControllerManager']): Change => ({
  title: 'other machine settings',
  of: (shoot) =>
    withPools(shoot, (pool) => ({
      ...pool,
      machineControllerManager: { ...pool.machineControllerManager, ...settings },
    })),
});

export const withoutPool = (name: string): Change => ({
  title: `no pool ${name}`,
  of: ({ spec, ...shoot }) => ({
    ...shoot,
    spec: {
      ...spec,
      provider: {
        ...spec.provider,
        workers: (spec.provider.workers ?? []).filter((pool) => pool.name !== name),
      },
    },
  }),
});

export const all = (...changes: readonly Change[]): Change => ({
  title: changes.map(({ title }) => title).join(', '),
  of: (shoot) => changes.reduce((changed, change) => change.of(changed), shoot),
});
