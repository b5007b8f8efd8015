import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { poolOf } from '@gardener-inplace-tests/mixed-clusters/machine-pool';
import {
  appOf,
  budgets,
  namespaceBudgets,
  namespaceOf,
  node,
  placeOf,
  podsPerNode,
  podTemplate,
  podText,
  templateHashOf,
} from './cluster.js';

/**
 * An API server that pages, selects and compresses as kube-apiserver does. Its pods are generated
 * for each request.
 */
export interface Server {
  readonly url: string;
  /** The bytes of all bodies sent so far. */
  bytes(): number;
  /**
   * The compressed size of all nodes and budgets, the pods on these nodes and their workloads'
   * other pods.
   */
  necessaryBytes(isAsked: (node: number) => boolean): number;
  stop(): void;
}

/** Machines are listed in this namespace only. */
export const machineNamespace = 'machines';

const compressed = (text: string): Buffer => gzipSync(text, { level: 1 });
const smallestCompressed = 128 * 1024;

function holds(term: string, fields: Readonly<Record<string, string>>): boolean {
  const [, key = '', operator, value = ''] = /^([^ !=]+)(!=|=| in )\(?([^)]*)/.exec(term) ?? [];
  return value.split(',').includes(fields[key]!) === (operator !== '!=');
}

/** Nothing changes, but a client takes a watch without bookmarks for broken after some minutes. */
function keepWatchOpen(response: ServerResponse): void {
  const bookmark = JSON.stringify({
    type: 'BOOKMARK',
    object: { metadata: { resourceVersion: '1' } },
  });
  const timer = setInterval(() => response.write(`${bookmark}\n`), 60_000);
  response.on('close', () => clearInterval(timer)).flushHeaders();
}

export async function startServer(
  nodes: number,
  isRolling: boolean,
  isFull = false,
): Promise<Server> {
  const { deployments, machineSets, machines } = poolOf(nodes);
  const stored: Readonly<Record<string, readonly object[]>> = {
    nodes: Array.from({ length: nodes }, (_, index) => node(index, isRolling, isFull)),
    poddisruptionbudgets: isFull ? namespaceBudgets(nodes) : budgets(nodes),
    persistentvolumes: [],
    leases: [],
  };
  const ofMachines: typeof stored = {
    machinedeployments: deployments,
    machinesets: machineSets,
    machines,
  };
  const template = JSON.stringify(podTemplate);
  const pods = Array.from({ length: nodes * podsPerNode }, (_, index) => ({
    text: () => podText(template, index, nodes),
    namespace: namespaceOf(appOf(index)),
    fields: {
      app: `app-${appOf(index)}`,
      'pod-template-hash': templateHashOf(appOf(index)),
      'spec.nodeName': `node-${placeOf(index, nodes)}`,
      'status.phase': 'Running',
    },
  }));

  function itemsOf(plural: string, namespace: string | undefined, selectors: string) {
    const terms = selectors.match(/(?:[^,(]|\([^)]*\))+/g) ?? [];
    if (plural === 'pods') {
      return pods.filter(
        (pod) =>
          pod.namespace === (namespace ?? pod.namespace) &&
          terms.every((term) => holds(term, pod.fields)),
      );
    }
    const objects =
      stored[plural] ?? (namespace === machineNamespace ? ofMachines[plural] : undefined);
    return objects?.map((object) => ({ text: () => JSON.stringify(object) }));
  }

  function answer(
    { pathname, searchParams: query }: URL,
    isCompressible: boolean,
  ): { code: number; body: Buffer; isGzip?: boolean } {
    const [, namespace, plural = ''] =
      /^\/(?:api\/v1|apis\/[^/]+\/[^/]+)(?:\/namespaces\/([^/]+))?\/([^/]+)$/.exec(pathname) ?? [];
    if (plural === 'selfsubjectaccessreviews') {
      return { code: 201, body: Buffer.from('{"status":{"allowed":true}}') };
    }
    const items = itemsOf(
      plural,
      namespace,
      [query.get('labelSelector'), query.get('fieldSelector')].join(),
    );
    if (items === undefined) {
      return { code: 404, body: Buffer.from('{"kind":"Status","code":404,"reason":"NotFound"}') };
    }
    const from = Number(query.get('continue'));
    const to = from + Number(query.get('limit') ?? Infinity);
    const metadata = JSON.stringify({
      resourceVersion: '1',
      ...(to < items.length && { continue: String(to) }),
    });
    const text = `{"metadata":${metadata},"items":[${items
      .slice(from, to)
      .map((item) => item.text())
      .join()}]}`;
    const isGzip = isCompressible && text.length > smallestCompressed;
    return { code: 200, body: isGzip ? compressed(text) : Buffer.from(text), isGzip };
  }

  let bytes = 0;
  const answers = new Map<string, ReturnType<typeof answer>>();
  const server = createServer((request, response) => {
    const url = new URL(request.url ?? '/', 'http://localhost');
    response.setHeader('content-type', 'application/json');
    if (url.searchParams.has('watch')) return keepWatchOpen(response);
    const reply =
      answers.get(url.href) ??
      answer(url, request.headers['accept-encoding']?.includes('gzip') === true);
    if (reply.isGzip) answers.set(url.href, reply);
    bytes += reply.body.length;
    response
      .writeHead(reply.code, reply.isGzip ? { 'content-encoding': 'gzip' } : {})
      .end(reply.body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');

  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    bytes: () => bytes,
    necessaryBytes(isAsked) {
      const isOnNode = (index: number): boolean => isAsked(placeOf(index, nodes));
      const apps = new Set(pods.flatMap((_, index) => (isOnNode(index) ? appOf(index) : [])));
      const needed = pods
        .filter((_, index) => isOnNode(index) || apps.has(appOf(index)))
        .map((pod) => pod.text());
      const lists = [
        JSON.stringify(stored['nodes']),
        JSON.stringify(stored['poddisruptionbudgets']),
        needed.join(),
      ];
      return lists.reduce((sum, list) => sum + compressed(list).length, 0);
    },
    stop: () => server.close().closeAllConnections(),
  };
}
