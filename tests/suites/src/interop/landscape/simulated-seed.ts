import { operatingSystem, technicalID, type Undo } from '@gardener-inplace-tests/cluster';
import { resources } from '@gardener-inplace/api';
import { createLogger, type KubeObject } from '@gardener-inplace/kube-runtime';
import { startGardenlet } from '@gardener-inplace/simulation';
import { definitionsCheck } from '../../checks/definitions.js';
import { withOriginalAgent } from '../programs/original-agent.js';
import type { Example } from './example.js';
import type { Landscape } from './landscape.js';

/**
 * Gives a landscape our CRDs and the simulated gardenlet. The machine controller is Gardener's own,
 * as in every seed.
 */
export async function simulateSeed(
  landscape: Landscape,
  { secrets, cloudProfile }: Example,
  undo: Undo,
): Promise<void> {
  const { client } = landscape.clusters.control;
  const { problems } = await definitionsCheck(client);
  if (problems.length > 0) {
    throw new Error(`the CRDs of packages/api are not served: ${problems.join('; ')}`);
  }
  await client.create(resources.namespaces, { metadata: { name: 'garden-dev' } });
  for (const object of secrets) await client.create<KubeObject>(resources.secrets, object);
  await landscape.startMachineController();

  const stopping = new AbortController();
  const gardenlet = startGardenlet(
    {
      control: await landscape.actorOn('control'),
      target: await landscape.actorOn('target'),
      log: createLogger({ level: 'error', fields: { component: 'interop' } }),
      technicalID,
      minReadySeconds: 0,
      cloudProfile,
      operatingSystem: withOriginalAgent(operatingSystem),
    },
    stopping.signal,
  );
  await undo.add(() => {
    stopping.abort();
    return gardenlet.stopped;
  });
}
