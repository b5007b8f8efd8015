import { type KubeClient, KubeError } from '@gardener-inplace/kube-runtime';
import type { Call } from '@gardener-inplace/rollout';
import type { PoolCall } from '../../src/calls/variables.js';

export const checkOf = (
  action: Omit<Call['action'], 'name'>,
  more: Partial<PoolCall> = {},
): PoolCall => ({
  id: 'check',
  kind: 'check',
  name: 'mine',
  when: 'before',
  pool: 'gpu',
  node: 'node-1.lab',
  othersAway: 0,
  action: { name: 'mine', ...action },
  timeoutMilliseconds: 500_000,
  ...more,
});

/** A cluster whose every Secret has these keys, or that answers with this status. */
export const withSecret = (
  dataOrCode: Readonly<Record<string, string>> | number = 404,
): { readonly target: Pick<KubeClient, 'get'> } => ({
  target: {
    async get() {
      if (typeof dataOrCode === 'number') {
        throw new KubeError({
          code: dataOrCode,
          reason: 'Forbidden',
          message: 'secrets "hidden" is forbidden',
        });
      }
      return {
        data: Object.fromEntries(
          Object.entries(dataOrCode).map(([key, value]) => [key, btoa(value)]),
        ),
      } as never;
    },
  },
});

export const never: AbortSignal = new AbortController().signal;
