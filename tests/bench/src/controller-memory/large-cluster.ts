import { once } from 'node:events';
import { createServer, request as forward, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import { type Pod, resources } from '@gardener-inplace/api';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { nodeAt, podAt } from '../informer/objects.js';

/**
 * A test cluster with one pool to roll. Its pods are generated for each request, because storing
 * them would take gigabytes.
 */
export interface LargeCluster {
  readonly store: TestCluster['store'];
  readonly onWrite: TestCluster['onWrite'];
  readonly kubeconfig: string;
  /** Streams a copy of every event of the pod watch. It does not count as a watch. */
  readonly watchCopyUrl: string;
  /** How many pod watches have been opened: one after each complete list. */
  watches(): number;
  /** How many requests have arrived. */
  requests(): number;
  /** Makes a pod unready. */
  changePod(index: number): Promise<void>;
  /**
   * Ends the pod watch with 410, which forces a new list. That list's continue token expires once,
   * on the last page.
   */
  expire(): void;
  stop(): Promise<void>;
}

const watchCopyPath = '/watch-copy';
const expired = {
  kind: 'Status',
  status: 'Failure',
  code: 410,
  reason: 'Expired',
  message: 'too old resource version',
};

function paddedPod(index: number, nodes: number, podBytes: number): Pod {
  const pod = podAt(index, nodes) as Pod;
  const annotations = {
    ...pod.metadata?.annotations,
    padding: String(index).padEnd(podBytes - JSON.stringify(pod).length, '.'),
  };
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      name: `app-5d59d67564-${index}`,
      namespace: 'applications',
      annotations,
    },
  };
}

/** @param hasMachines false for nodes alone */
export async function startLargeCluster(
  nodes: number,
  pods: number,
  podBytes: number,
  hasMachines = true,
): Promise<LargeCluster> {
  const podOf = (index: number): Pod => paddedPod(index, nodes, podBytes);
  const cluster = await startTestCluster();
  const { store } = cluster;
  const { deployments, machineSets, machines } = poolOf(hasMachines ? nodes : 0);
  for (const deployment of hasMachines ? deployments : []) {
    store.put(resources.machineDeployments, deployment);
  }
  for (const set of hasMachines ? machineSets : []) store.put(resources.machineSets, set);
  for (const machine of machines) store.put(resources.machines, machine);
  for (let index = 0; index < nodes; index += 1) store.put(resources.nodes, nodeAt(index));

  const evicted = new Set<number>();
  const watches: ServerResponse[] = [];
  let watchCopy: ServerResponse | undefined;
  let isTokenExpiring = false;
  let requests = 0;
  let version = 2_000_000;
  const send = (type: string, object: object): boolean | undefined => {
    const line = `${JSON.stringify({ type, object })}\n`;
    watchCopy?.write(line);
    return watches.at(-1)?.write(line);
  };
  const page = (from: number, limit: number): object => {
    const indexes = Array.from(
      { length: Math.min(limit, pods - from) },
      (_, offset) => from + offset,
    );
    const items = indexes.filter((index) => !evicted.has(index)).map((index) => podOf(index));
    return {
      metadata: {
        resourceVersion: '1000000',
        ...(from + limit < pods && { continue: String(from + limit) }),
      },
      items,
    };
  };
  const server = createServer((request, response) => {
    const { pathname, search, searchParams } = new URL(request.url ?? '/', cluster.url);
    const from = Number(searchParams.get('continue'));
    const limit = Number(searchParams.get('limit') ?? pods);
    const eviction = /-(\d+)\/eviction$/.exec(pathname);
    requests += 1;
    response.setHeader('content-type', 'application/json');
    if (eviction !== null) {
      evicted.add(Number(eviction[1]));
      send('DELETED', podOf(Number(eviction[1])));
      response.end('{}');
    } else if (pathname === watchCopyPath) {
      watchCopy = response;
      response.flushHeaders();
    } else if (pathname !== '/api/v1/pods' || searchParams.has('fieldSelector')) {
      const onward = forward(
        cluster.url + pathname + search,
        { method: request.method, headers: request.headers },
        (answer) => {
          response.writeHead(answer.statusCode ?? 500, answer.headers).flushHeaders();
          answer.pipe(response);
        },
      );
      request.pipe(onward.on('error', () => response.destroy()));
    } else if (searchParams.has('watch')) {
      watches.push(response);
      response.flushHeaders();
    } else if (isTokenExpiring && from + limit >= pods) {
      isTokenExpiring = false;
      response.writeHead(410).end(JSON.stringify(expired));
    } else {
      response.end(JSON.stringify(page(from, limit)));
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  return {
    store,
    onWrite: (listener) => cluster.onWrite(listener),
    kubeconfig: cluster.kubeconfig().replaceAll(cluster.url, url),
    watchCopyUrl: url + watchCopyPath,
    watches: () => watches.length,
    requests: () => requests,
    changePod: async (index) => {
      if (evicted.has(index)) return;
      const pod = podOf(index);
      const status = {
        ...pod.status,
        conditions: [
          { type: 'Ready', status: 'False', lastTransitionTime: new Date().toISOString() },
        ],
      };
      version += 1;
      const changed = {
        ...pod,
        metadata: { ...pod.metadata, resourceVersion: String(version) },
        status,
      };
      if (send('MODIFIED', changed) === false) await once(watches.at(-1)!, 'drain');
    },
    expire: () => {
      isTokenExpiring = true;
      send('ERROR', expired);
      watches.at(-1)?.end();
    },
    stop: async () => {
      server.close().closeAllConnections();
      await cluster.stop();
    },
  };
}
