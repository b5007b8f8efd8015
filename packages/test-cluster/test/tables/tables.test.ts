import { resources, type ResourceType } from '@gardener-inplace/api';
import { inPlacePoolDefinition } from '@gardener-inplace/api/internal';
import { describe, expect, it } from '@jest/globals';
import type { TestCluster } from '../../src/index.js';
import { formatAge } from '../../src/tables/column.js';
import { cluster, configMaps, nodes, send } from '../cluster.js';

const now = new Date('2026-06-01T12:00:00Z');
const ago = (seconds: number): string => new Date(now.getTime() - seconds * 1000).toISOString();
const start = () => cluster({ now: () => now });

/** As kubectl sends it. */
const accept =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';
const read = async (server: TestCluster, path: string) =>
  (await send(server, 'GET', path, undefined, { accept })).body;

/** The cells of one object, by the name of their column. */
async function cellsOf(
  resource: ResourceType,
  object: { readonly metadata?: object },
  given?: TestCluster,
): Promise<object> {
  const server = given ?? (await start());
  server.store.put(resource, {
    ...object,
    metadata: {
      name: 'a',
      ...(resource.namespaced && { namespace: 'default' }),
      ...object.metadata,
    },
  });
  const root = resource.group ? `/apis/${resource.group}` : '/api';
  const { columnDefinitions, rows } = await read(
    server,
    `${root}/${resource.version}/${resource.plural}`,
  );
  return Object.fromEntries(
    columnDefinitions.map(({ name }: { name: string }, index: number) => [
      name,
      rows[0].cells[index],
    ]),
  );
}

const condition = (type: string, status = 'True') => ({ conditions: [{ type, status }] });

describe('an age', () => {
  const minute = 60;
  const hour = 3600;
  const day = 86_400;
  it.each([
    [-2, '<invalid>'],
    [-1, '0s'],
    [119, '119s'],
    [120, '2m'],
    [10 * minute - 1, '9m59s'],
    [3 * hour - 1, '179m'],
    [8 * hour - 1, '7h59m'],
    [2 * day - 1, '47h'],
    [8 * day - 1, '7d23h'],
    [729 * day, '729d'],
    [731 * day, '2y1d'],
    [3000 * day, '8y'],
  ])('of %d seconds is %s', (seconds, text) => expect(formatAge(ago(seconds), now)).toBe(text));
});

describe('the columns', () => {
  it.each<[object, object]>([
    [
      {},
      {
        Name: 'a',
        Status: 'Unknown',
        Roles: '<none>',
        Age: '0s',
        'Internal-IP': '<none>',
        'OS-Image': '<unknown>',
      },
    ],
    [{ status: condition('Ready') }, { Status: 'Ready' }],
    [
      { status: condition('Ready'), spec: { unschedulable: true } },
      { Status: 'Ready,SchedulingDisabled' },
    ],
    [{ status: condition('Ready', 'Unknown') }, { Status: 'NotReady' }],
    [
      {
        metadata: {
          labels: { 'node-role.kubernetes.io/etcd': '', 'kubernetes.io/role': 'bastion' },
        },
      },
      { Roles: 'bastion,etcd' },
    ],
    [
      {
        status: {
          nodeInfo: { kubeletVersion: 'v1.36.2', kernelVersion: '6.12.1', architecture: 'arm64' },
        },
      },
      { Version: 'v1.36.2', 'Kernel-Version': '6.12.1 (arm64)' },
    ],
  ])('of the node %j are %j', async (node, cells) =>
    expect(await cellsOf(resources.nodes, node)).toMatchObject(cells),
  );

  const spec = { nodeName: 'n', containers: [{ name: 'main' }] };
  const running = (container: object) => ({
    phase: 'Running',
    containerStatuses: [{ name: 'main', ...container }],
  });
  const crashed = { restartCount: 3, lastState: { terminated: { finishedAt: ago(30) } } };

  it.each<[object, object]>([
    [
      { status: { phase: 'Pending' } },
      { Ready: '0/1', Status: 'Pending', Restarts: '0', Node: 'n' },
    ],
    [
      { status: running({ ready: true, state: { running: {} } }) },
      { Ready: '1/1', Status: 'Running' },
    ],
    [
      { status: running({ ...crashed, state: { waiting: { reason: 'CrashLoopBackOff' } } }) },
      { Ready: '0/1', Status: 'CrashLoopBackOff', Restarts: '3 (30s ago)' },
    ],
    [{ status: { phase: 'Failed', reason: 'Evicted' } }, { Status: 'Evicted' }],
    [
      { metadata: { deletionTimestamp: ago(0) }, status: { phase: 'Running' } },
      { Status: 'Terminating' },
    ],
    [
      {
        spec: { ...spec, initContainers: [{ name: 'i' }] },
        status: { initContainerStatuses: [{ name: 'i', state: { running: {} } }] },
      },
      { Status: 'Init:0/1' },
    ],
  ])('of the pod %j are %j', async (pod, cells) =>
    expect(await cellsOf(resources.pods, { spec, ...pod } as object)).toMatchObject(cells),
  );

  it('of an Event say when it was last seen, and about what', async () => {
    const series = { count: 4, lastObservedTime: ago(5) };
    const event = {
      metadata: {},
      eventTime: ago(60),
      series,
      regarding: { kind: 'Node', name: 'n' },
      note: 'failed\n',
    };
    const cells = {
      'Last Seen': '5s',
      'First Seen': '60s',
      Count: 4,
      Object: 'node/n',
      Message: 'failed',
    };
    expect(await cellsOf(resources.events, event)).toMatchObject(cells);
  });

  it('of a PodDisruptionBudget say what it allows', async () => {
    const budget = { metadata: {}, spec: { maxUnavailable: '10%' } };
    const cells = { 'Min Available': 'N/A', 'Max Unavailable': '10%', 'Allowed Disruptions': 0 };
    expect(await cellsOf(resources.podDisruptionBudgets, budget)).toMatchObject(cells);
  });

  it('of an InPlacePool are those of its definition, which stays writable', async () => {
    const conditions = [
      { type: 'Ready', status: 'True' },
      { type: 'Complete', status: 'False', reason: 'Updating' },
    ];
    const pool = { metadata: {}, spec: {}, status: { nodes: 4, failedNodes: 0, conditions } };
    const cells = {
      Target: null,
      Nodes: 4,
      Failed: 0,
      Ready: 'True',
      Complete: 'False',
      Reason: 'Updating',
      Age: '0s',
    };
    expect(await cellsOf(resources.inPlacePools, pool)).toMatchObject(cells);
    const [version] = inPlacePoolDefinition.spec['versions'] as readonly {
      readonly schema: object;
    }[];
    expect(Object.isFrozen(version?.schema)).toBe(false);
  });

  it.each([
    ['string', '.metadata.labels.a\\.b/c', 'dotted'],
    ['string', '.spec.sizes', '[1.5,2]'],
    ['integer', '.spec.sizes[0]', 1],
    ['number', '.spec.sizes[*]', 1.5],
    ['boolean', '.spec.sizes[1]', null],
    ['string', '.spec.constructor', null],
    ['string', '..sizes', null],
  ])('of a definition show the %s at %s as %j', async (type, jsonPath, cell) => {
    const server = await start();
    const widgets = {
      group: 'example.com',
      version: 'v1',
      plural: 'widgets',
      kind: 'Widget',
      namespaced: false,
    };
    const versions = [
      {
        name: 'v1',
        served: true,
        storage: true,
        additionalPrinterColumns: [{ name: 'It', type, jsonPath }],
      },
    ];
    await send(server, 'POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'widgets.example.com' },
      spec: {
        group: 'example.com',
        names: { plural: 'widgets', kind: 'Widget' },
        scope: 'Cluster',
        versions,
      },
    });
    const widget = { metadata: { labels: { 'a.b/c': 'dotted' } }, spec: { sizes: [1.5, 2] } };
    expect(await cellsOf(widgets, widget, server)).toEqual({ Name: 'a', It: cell });
  });
});

describe('a table', () => {
  async function withNodes(): Promise<TestCluster> {
    const server = await start();
    for (const name of ['a', 'b']) server.store.put(resources.nodes, { metadata: { name } });
    return server;
  }

  it('is sent only to a client that asks for one, and only for a kind with columns', async () => {
    const server = await withNodes();
    expect((await read(server, `${nodes}/a`)).kind).toBe('Table');
    expect((await send(server, 'GET', `${nodes}/a`)).body.kind).toBe('Node');
    expect(
      (await send(server, 'GET', nodes, undefined, { accept: `application/json,${accept}` })).body
        .kind,
    ).toBe('NodeList');
    expect((await read(server, configMaps)).kind).toBe('ConfigMapList');
    expect((await read(server, `${nodes}/none`)).reason).toBe('NotFound');
  });

  it('comes in pages', async () => {
    const server = await withNodes();
    const { metadata } = await read(server, `${nodes}?limit=1`);
    expect(
      (await read(server, `${nodes}?limit=1&continue=${metadata.continue}`)).rows,
    ).toMatchObject([{ object: { metadata: { name: 'b' } } }]);
  });

  it.each([
    ['', 'PartialObjectMetadata'],
    ['Object', 'Node'],
    ['None', undefined],
  ])('with includeObject=%s has objects of the kind %s', async (included, kind) => {
    expect(
      (await read(await withNodes(), `${nodes}?includeObject=${included}`)).rows[0].object?.kind,
    ).toBe(kind);
  });

  it('names its columns only in the first event of a watch', async () => {
    const server = await withNodes();
    server.faults.add({
      match: { verb: 'watch' },
      effect: { type: 'watch', afterEvents: 2, end: 'expired' },
    });
    const text = await (
      await fetch(`${server.url}${nodes}?watch=1`, { headers: { accept } })
    ).text();
    const events = text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(
      events.map(({ type, object }) => [
        type,
        object.kind,
        object.columnDefinitions?.length,
        object.rows?.[0].cells[0],
      ]),
    ).toEqual([
      ['ADDED', 'Table', 10, 'a'],
      ['ADDED', 'Table', undefined, 'b'],
      ['ERROR', 'Status', undefined, undefined],
    ]);
  });
});
