import { describe, expect, it } from '@jest/globals';
import type { Node } from '@gardener-inplace/api';
import { pool } from './fixture.js';
import { createHost, type Host } from './host.js';

interface Kubelet {
  readonly lease?: 'renewed' | 'stale';
  readonly health?: 'ok' | 'off' | 'flapping';
  /** The boot that the Node shows. A reboot leads to `boot-2`. */
  readonly boot?: string;
}

function setKubelet(host: Host, { lease, health, boot }: Kubelet): void {
  const seconds = (): number => Math.floor(host.memory.now() / 1000);
  // Its clock runs backwards, which must not matter.
  host.state.renewal = () =>
    lease && new Date(lease === 'stale' ? 4e12 : 2e12 - Math.floor(seconds() / 10)).toISOString();
  host.state.isHealthy =
    health && (() => health === 'ok' || (health === 'flapping' && seconds() % 10 === 0));
  const status = { conditions: [{ type: 'Ready', status: 'True' }], nodeInfo: { bootID: boot } };
  host.change((node) => ({ ...node, status }) as Node);
}

const codeOf = (host: Host) => host.result()?.split(':')[0];

describe('a success waits for life of the kubelet', () => {
  it.each<['Always' | 'Never', Kubelet, string]>([
    ['Never', { lease: 'renewed', health: 'off', boot: 'boot-1' }, 'successful'],
    ['Never', { lease: 'stale', health: 'ok', boot: 'boot-1' }, 'KUBELET_UNHEALTHY'],
    ['Never', { health: 'ok', boot: 'boot-1' }, 'successful'],
    ['Never', { health: 'off', boot: 'boot-1' }, 'KUBELET_UNHEALTHY'],
    ['Never', { health: 'flapping' }, 'KUBELET_UNHEALTHY'],
    ['Never', { boot: 'boot-1' }, 'successful'],
    ['Always', { lease: 'renewed', boot: 'boot-1' }, 'successful'],
    ['Always', { lease: 'stale', boot: 'boot-2' }, 'successful'],
    ['Always', { lease: 'stale', boot: 'boot-1' }, 'KUBELET_UNHEALTHY'],
    ['Always', { health: 'off', boot: 'boot-2' }, 'successful'],
    ['Always', { health: 'ok', boot: 'boot-1' }, 'successful'],
    ['Always', { boot: 'boot-1' }, 'KUBELET_UNHEALTHY'],
    ['Always', {}, 'successful'],
  ])('reboot: %s and %j end as %s', async (reboot, kubelet, result) => {
    const host = createHost(pool({ reboot }));
    host.drain();
    setKubelet(host, kubelet);
    await host.pass(10);
    expect(codeOf(host)).toBe(result);
  });

  it.each<[Kubelet['lease'] & string, string]>([
    ['stale', 'KUBELET_UNHEALTHY'],
    ['renewed', 'successful'],
  ])(
    'a boot before the last apply proves nothing, so a %s Lease ends as %s',
    async (lease, result) => {
      const host = createHost(pool(), {
        apply: (self) => {
          if (self.done.length === 1) self.boot();
          else self.state.isCurrent = true;
        },
      });
      host.drain();
      setKubelet(host, { lease, boot: 'boot-2' });
      await host.pass(15);
      expect([host.done, codeOf(host)]).toEqual([['apply', 'apply'], result]);
    },
  );

  it.each<[Kubelet['lease'] & string, string]>([
    ['stale', 'KUBELET_UNHEALTHY'],
    ['renewed', 'successful'],
  ])(
    'an API outage is not held against it, and a Lease that is %s later ends as %s',
    async (lease, result) => {
      const host = createHost(pool());
      host.drain();
      setKubelet(host, { lease: 'stale' });
      const began = host.memory.now();
      await host.pass(30, () => {
        const minutes = (host.memory.now() - began) / 60_000;
        host.state.isAway = minutes > 1 && minutes < 15;
        if (minutes > 17 && lease === 'renewed') host.state.renewal = () => 'later';
      });
      expect(codeOf(host)).toBe(result);
    },
  );

  it.each([
    ['v1.34.0', 'KUBELET_UNHEALTHY'],
    ['v1.34.3+k3s1', 'successful'],
  ])('a live kubelet that reports %s ends as %s', async (kubeletVersion, result) => {
    const host = createHost(pool({ kubernetesVersion: 'v1.34.3' }));
    host.drain();
    setKubelet(host, { lease: 'renewed' });
    host.change((node) => ({ ...node, status: { ...node.status, nodeInfo: { kubeletVersion } } }));
    await host.pass(10);
    expect(codeOf(host)).toBe(result);
  });

  it('a retry after the repair of the kubelet does not repeat the update', async () => {
    const host = createHost(pool());
    for (const lease of ['stale', 'renewed'] as const) {
      host.drain();
      setKubelet(host, { lease });
      await host.pass(10);
    }
    expect([host.done, codeOf(host)]).toEqual([['apply'], 'successful']);
  });
});
