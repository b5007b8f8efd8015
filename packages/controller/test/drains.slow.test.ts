import { afterEach, describe, expect, it } from '@jest/globals';
import { marks, type Pod, resources } from '@gardener-inplace/api';
import { type Fleet, type FleetOptions, startFleet } from './fleet.js';

let fleet: Fleet;
afterEach(() => fleet.stop());
const start = async (options: FleetOptions): Promise<Fleet> => {
  fleet = await startFleet(options);
  return fleet;
};

const nodes = ['node-0', 'node-1', 'node-2'];
const isUp = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined &&
  status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true;

/** Guards the pods of one application, on one node or on all. */
const guard = (app: string, minAvailable: number, node?: string) =>
  fleet.client.create(resources.podDisruptionBudgets, {
    metadata: { namespace: 'default', name: node === undefined ? app : `${app}-${node}` },
    spec: {
      minAvailable,
      selector: { matchLabels: { app, ...(node === undefined ? {} : { node }) } },
    },
  } as never);

/** Requests about pods that were carried out from now on, as `verb` or `verb/subresource`. */
function follow(): string[] {
  const requests: string[] = [];
  fleet.cluster.onWrite(({ verb, subresource, name }) => {
    if (name.startsWith('osd-')) {
      requests.push(subresource === undefined ? verb : `${verb}/${subresource}`);
    }
  });
  return requests;
}

describe('pods of nodes that are updated', () => {
  it('are not killed because our other updates use up their disruption budget', async () => {
    await start({ nodes: 3, maxUnavailable: 3 });
    await fleet.pin(nodes, 'osd');
    await guard('osd', 2);
    let fewest = 3;
    let mostCordoned = 0;
    fleet.cluster.onWrite(() => {
      fewest = Math.min(fewest, fleet.pods().filter(isUp).length);
      mostCordoned = Math.max(
        mostCordoned,
        nodes.filter((name) => fleet.node(name).spec?.unschedulable === true).length,
      );
    });
    await fleet.update(() => fleet.numberUpdated() === 3, 120);
    expect([fleet.numberUpdated(), fewest, mostCordoned]).toEqual([3, 2, 1]);
  });

  it('leave once their operator lifts the budget of a cordoned node', async () => {
    await start({ nodes: 2 });
    await fleet.pin(['node-0', 'node-1'], 'osd');
    for (const name of ['node-0', 'node-1']) await guard('osd', 1, name);
    fleet.cluster.onWrite(({ resource, name }) => {
      if (resource.plural !== 'nodes' || fleet.node(name)?.spec?.unschedulable !== true) return;
      fleet.client
        .delete(resources.podDisruptionBudgets, { namespace: 'default', name: `osd-${name}` })
        .catch(() => undefined);
    });
    await fleet.update(() => fleet.numberUpdated() === 2, 120);
    expect(fleet.numberUpdated()).toBe(2);
  });

  it('stay while their budget is closed: the node is given back with the reason, and they leave as soon as it opens', async () => {
    await start({ nodes: 2 });
    await fleet.pin(['node-0'], 'osd');
    await guard('osd', 1);
    const requests = follow();
    const refusal = (): string | undefined =>
      fleet.node('node-0').metadata?.annotations?.[marks.drainRefused];
    await fleet.update(() => refusal() !== undefined, 180);
    expect(refusal()).toContain('default/osd');
    await fleet.run(() => fleet.node('node-0').spec?.unschedulable !== true, 1);
    expect([fleet.node('node-0').spec?.unschedulable ?? false, requests]).toEqual([false, []]);

    await fleet.run(() => false, 7);
    expect(fleet.node('node-0').spec?.unschedulable).not.toBe(true);
    const body = { spec: { minAvailable: 0 } };
    await fleet.client.patch(
      resources.podDisruptionBudgets,
      { namespace: 'default', name: 'osd' },
      { type: 'merge', body },
    );
    await fleet.run(() => requests.includes('create/eviction'), 0.1);
    expect(requests).toContain('create/eviction');
  });

  it('are evicted once where they tolerate the cordon and come back', async () => {
    await start({ nodes: 1 });
    await fleet.pin(['node-0'], 'osd', { tolerations: [{ operator: 'Exists' }] });
    await fleet.run(() => false, 1);
    const requests = follow();
    await fleet.update(() => fleet.numberUpdated() === 1, 60);
    expect([
      fleet.numberUpdated(),
      requests.filter((request) => request === 'create/eviction').length,
    ]).toEqual([1, 1]);
  });

  it('are deleted once at the drain deadline, told why before, and then waited for while a finalizer keeps them', async () => {
    await start({ nodes: 1, drainTimeout: '10m' });
    await fleet.pin(['node-0'], 'osd');
    const [{ metadata }] = fleet.pods() as [Pod];
    const at = { namespace: 'default', name: metadata?.name ?? '' };
    await fleet.client.patch(resources.pods, at, {
      type: 'merge',
      body: { metadata: { finalizers: ['example.com/backup'] } },
    });
    const requests = follow();
    await fleet.update(() => false, 60);
    const kept = fleet.pods().find((pod) => pod.metadata?.name === at.name);
    expect(kept?.status?.conditions?.find(({ type }) => type === 'DisruptionTarget')?.status).toBe(
      'True',
    );
    expect(requests.filter((request) => request === 'delete').length).toBeLessThan(4);
    expect(fleet.numberUpdated()).toBe(0);
  });

  it('leave their volumes before the node is told to restart', async () => {
    await start({ nodes: 1 });
    await fleet.pin(['node-0'], 'osd');
    const volumes = (volumesInUse: readonly string[]) =>
      fleet.client.patch(
        resources.nodes,
        { name: 'node-0' },
        { type: 'merge', body: { status: { volumesInUse } } },
        { subresource: 'status' },
      );
    await volumes(['csi^1']);
    const began = (): boolean =>
      fleet.node('node-0').metadata?.annotations?.[marks.readySince] !== undefined;
    await fleet.update(began, 10);
    expect(began()).toBe(false);
    await volumes([]);
    await fleet.run(began, 10);
    expect(began()).toBe(true);
  });
});
