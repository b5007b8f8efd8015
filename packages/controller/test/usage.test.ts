import { describe, expect, it } from '@jest/globals';
import { createKubeClient, type KubeObject, silentLogger } from '@gardener-inplace/kube-runtime';
import { controllerManifests, runPoolController } from '../src/index.js';
import { startPoolWorld } from './pool-world.js';

const said: string[] = [];
const console = {
  log: (line: string) => {
    said.push(line);
  },
};
const createLogger = () => silentLogger;

describe('typical use', () => {
  it('makes what is to be applied, by cluster', () => {
    const { control, target } = controllerManifests({
      image: 'registry.example/gardener-inplace-controller:1',
      config: { namespace: 'shoot--dev--demo', policy: { failureBudget: 2 } },
      // left out where the nodes are in the same cluster
      target: { user: 'gardener-inplace', secret: 'target-kubeconfig' },
    });
    // | kubectl apply -f -
    console.log(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: control }));

    const { items } = JSON.parse(said[0] ?? '') as { readonly items: readonly KubeObject[] };
    expect(items.map(({ kind }) => kind)).toContain('Deployment');
    expect(target.map(({ kind }) => kind)).toEqual([
      'ClusterRole',
      'ClusterRoleBinding',
      'Role',
      'RoleBinding',
      'Role',
      'RoleBinding',
    ]);
  });

  it('embeds the controller, until its signal aborts', async () => {
    const world = await startPoolWorld({ replicas: 2 });
    const kubeconfig = world.cluster.kubeconfig();

    const client = await createKubeClient({
      kubeconfig,
      userAgent: 'my-controller',
      fieldManager: 'my-controller',
    });
    const stopping = new AbortController();
    const ended = runPoolController(
      { control: client, namespace: 'shoot--dev--demo', log: createLogger() },
      stopping.signal,
    );

    await world.until(() => world.deployment().status?.availableReplicas === 2);
    stopping.abort();
    await ended;
    await client.close();
    await world.stop();
  });
});
