import { resources } from '@gardener-inplace/api';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { describe, expect, it } from '@jest/globals';
import { rollWithExample } from '../../src/e2e/manifests/custom-controller.js';

describe('examples/custom-controller', () => {
  it('rolls a pool through a kill -9, failed lists, broken watches and a record that it cannot store', async () => {
    const cluster = await startTestCluster();
    try {
      cluster.store.put(resources.namespaces, { metadata: { name: 'node-rollout' } });
      const unavailable = { type: 'error', code: 503 } as const;
      const disturb = (): void => {
        const userAgent = /^(?!end-to-end)/;
        for (const resource of ['nodes', 'pods', 'poddisruptionbudgets']) {
          cluster.faults.add({
            match: { verb: 'list', resource, userAgent },
            effect: unavailable,
            times: 1,
          });
          cluster.faults.add({ match: { verb: 'watch', resource }, effect: unavailable, times: 1 });
        }
      };
      cluster.faults.add({
        match: { verb: 'update', resource: 'configmaps' },
        effect: { type: 'conflict' },
        times: 1,
      });
      const mistakes: string[] = [];
      const read = new Set<string | undefined>();
      const stored = (): string => JSON.stringify(cluster.store.list(resources.configMaps));
      cluster.onRequest(({ verb, resource, subresource, name = '' }) => {
        if (verb === 'get' && resource === 'nodes') read.add(name);
        if (subresource === 'eviction' && !stored().includes(name.replace('store-', ''))) {
          mistakes.push(`${name} had no slot`);
        }
        if (/disappeared|no nodes/.test(stored())) {
          mistakes.push('planned before the nodes were listed');
        }
      });
      const { problems } = await rollWithExample(
        cluster.kubeconfig(),
        cluster.kubeconfig(),
        disturb,
      );
      expect([...problems, ...new Set(mistakes)]).toEqual([]);
      // Health is judged on a live read.
      expect([...read].sort()).toEqual(['metal-1', 'metal-2', 'metal-3']);
    } finally {
      await cluster.stop();
    }
  });
});
