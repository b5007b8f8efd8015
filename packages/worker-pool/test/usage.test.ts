import { describe, expect, it } from '@jest/globals';
import { buildMachineDeployments, buildWorker, reviewShoot } from '@gardener-inplace/worker-pool';

describe('typical use', () => {
  it('reviews a change and builds the MachineDeployments', () => {
    const printed: unknown[] = [];
    const console = { log: (...values: readonly unknown[]) => printed.push(values) };

    const pool = {
      name: 'metal',
      minimum: 3,
      maximum: 3,
      updateStrategy: 'AutoInPlaceUpdate',
      maxSurge: 0,
      maxUnavailable: 1,
      machine: { type: 'large', image: { name: 'gardenlinux', version: '1592.1.0' } },
      zones: ['zone-1', 'zone-2'],
    } as const;
    const shoot = {
      metadata: { name: 'botany' },
      spec: {
        kubernetes: { version: '1.32.3' },
        provider: { type: 'local', workers: [pool] },
        region: 'eu-1',
      },
    };

    const changed = { ...shoot, spec: { ...shoot.spec, kubernetes: { version: '1.33.0' } } };
    const { allowed, pools } = reviewShoot(
      { old: shoot, shoot: changed },
      { now: new Date(), allowMissingProfile: true },
    ).impact();
    console.log(allowed, pools[0]?.fate, pools[0]?.drains); // true inPlaceAuto true
    // [{ item: 'kubernetesMinor', path: 'spec.kubernetes.version', before: '1.32', after: '1.33' }]
    console.log(pools[0]?.triggers);

    const worker = buildWorker({ shoot: changed, namespace: 'shoot--dev--botany' });
    if (!worker.ok) throw new Error(worker.error.detail);
    for (const workerPool of worker.value.spec.pools) {
      const built = buildMachineDeployments({
        worker: worker.value,
        pool: workerPool,
        technicalID: 'shoot--dev--botany',
      });
      if (built.ok) {
        console.log(
          built.value.machineDeployments.map(
            ({ metadata, spec }) => `${metadata?.name}: ${spec.replicas}`,
          ),
        );
      }
    }
    // ['shoot--dev--botany-metal-z1: 2', 'shoot--dev--botany-metal-z2: 1']

    expect(printed).toEqual([
      [true, 'inPlaceAuto', true],
      [
        [
          {
            item: 'kubernetesMinor',
            path: 'spec.kubernetes.version',
            before: '1.32',
            after: '1.33',
          },
        ],
      ],
      [['shoot--dev--botany-metal-z1: 2', 'shoot--dev--botany-metal-z2: 1']],
    ]);
  });
});
