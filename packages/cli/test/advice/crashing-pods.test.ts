import { type Pod, resources } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import { gpuNode } from '../conductor/shoot-cluster.js';
import type { Landscape } from '../landscape/landscape.js';
import { plainNode, plainPool, startPlainCluster } from '../plain-pools/plain-cluster.js';
import { leased, type Situation, withMachines } from './situations.js';

let landscape: Landscape;
afterEach(() => landscape.stop());

const pool = plainPool('os');
const upToDate: Situation = () => startPlainCluster([pool, plainNode('os-1', pool, 'up-to-date')]);
const idleShoot: Situation = () => startPlainCluster([{ kind: 'Node', ...gpuNode('gpu-1', {}) }]);

function putPod(nodeName: string, name: string, reason: string): void {
  const status = {
    phase: 'Running',
    containerStatuses: [{ name: 'app', state: { waiting: { reason } } }],
  };
  const spec = { nodeName, containers: [{ name: 'app', image: 'app' }] };
  landscape.cluster.store.put(resources.pods, {
    metadata: { namespace: 'lab', name },
    spec,
    status,
  } as Pod);
}

const explain = async (...words: readonly string[]): Promise<string> =>
  (await landscape.inplace('explain', ...words)).stdout;

describe('explain names the crashing pods', () => {
  it.each<[string, Situation, string, string]>([
    ['an InPlacePool', upToDate, 'os', 'os-1'],
    ["a Shoot's pool", idleShoot, 'gpu', 'gpu-1'],
  ])('of an idle node in %s, in place of "nothing to do"', async (_, situation, name, node) => {
    landscape = await situation();
    putPod(node, 'starting', 'ContainerCreating');
    expect(await explain(node)).toContain('nothing to do');
    putPod(node, 'api', 'CrashLoopBackOff');
    putPod(node, 'web', 'CrashLoopBackOff');
    for (const words of [[node], [node, '-o', 'json'], [name]]) {
      const text = await explain(...words);
      expect(text).toContain('but pod lab/api is crash-looping (and 1 more pod)');
      expect(text).not.toContain('nothing to do');
    }
    expect(await explain(node)).toContain('warning: pod lab/web is crash-looping');
  });

  it.each<[string, Situation, string]>([
    ['a pool with Machines', withMachines('Auto'), 'gpu-1'],
    ['a pool under runNodeRollout', leased(), 'm1'],
  ])('of a waiting node in %s', async (_, situation, node) => {
    landscape = await situation();
    putPod(node, 'starting', 'ContainerCreating');
    putPod(node, 'web', 'CrashLoopBackOff');
    expect((await explain(node)).match(/warning: pod [^;]*/g)).toEqual([
      'warning: pod lab/web is crash-looping',
    ]);
  });
});
