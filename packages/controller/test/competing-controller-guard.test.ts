import { expect, it } from '@jest/globals';
import { type Clock, KubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { LeaderLeases } from '../src/machines/competing-controller.js';

type Renewals = Readonly<Record<string, string | undefined>>;

/** Polls once for each entry, five seconds apart. An entry has the `renewTime` of each Lease. */
async function poll(reads: readonly Renewals[]) {
  let renewals: Renewals = {};
  let seconds = 0;
  const control = {
    get: async (_: unknown, { name }: { readonly name: string }) => {
      const renewTime = renewals[name];
      if (renewTime === undefined) {
        throw new KubeError({ code: 404, reason: 'NotFound', message: 'no lease' });
      }
      return {
        spec: {
          holderIdentity: renewTime === 'given up' ? '' : 'pod-1',
          renewTime,
          leaseDurationSeconds: 15,
        },
      };
    },
  } as unknown as KubeClient;
  const leases = new LeaderLeases(control, 'shoot', {
    monotonic: () => seconds * 1000,
  } as Clock);

  const results: (readonly [competingLease: string | undefined, runs: boolean])[] = [];
  for (const read of reads) {
    renewals = read;
    const competingLease = await leases.poll(new AbortController().signal);
    results.push([competingLease, leases.isMachineControllerRunning()]);
    seconds += 5;
  }
  return results;
}

const manager = 'machine-controller-manager';
const provider = 'machine-controller';

it.each<readonly [string, readonly Renewals[], Awaited<ReturnType<typeof poll>>]>([
  [
    'without leases nobody else runs',
    [{}, {}],
    [
      [undefined, false],
      [undefined, false],
    ],
  ],
  [
    'only a lease that changes has a living holder',
    [{ [manager]: '1' }, { [manager]: '1' }, { [manager]: '2' }],
    [
      [undefined, false],
      [undefined, false],
      [manager, false],
    ],
  ],
  [
    "the provider's machine controller is not a competing controller",
    [{ [provider]: '1' }, { [provider]: '2' }, { [provider]: '3' }],
    [
      [undefined, true],
      [undefined, true],
      [undefined, true],
    ],
  ],
  [
    'a machine controller runs until its lease is over',
    [
      { [provider]: '1' },
      { [provider]: '1' },
      { [provider]: '1' },
      { [provider]: '1' },
      { [provider]: '1' },
    ],
    [
      [undefined, true],
      [undefined, true],
      [undefined, true],
      [undefined, true],
      [undefined, false],
    ],
  ],
  [
    'or given up',
    [{ [provider]: '1' }, { [provider]: 'given up' }],
    [
      [undefined, true],
      [undefined, false],
    ],
  ],
])('%s', async (_, reads, expected) => {
  expect(await poll(reads)).toEqual(expected);
});
