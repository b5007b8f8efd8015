import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { nodeAt, podAt } from './objects.js';

// A process of its own: serves lists whose pages were made to text once, and watches that stay
// silent.

const [nodes = 0, pods = 0] = process.argv.slice(2).map(Number);
const pageSize = 500;

const pagesOf = (
  count: number,
  objectAt: (index: number) => object,
  kind: string,
): readonly Buffer[] =>
  Array.from({ length: Math.ceil(count / pageSize) }, (_, page) => {
    const items = Array.from({ length: Math.min(pageSize, count - page * pageSize) }, (__, index) =>
      objectAt(page * pageSize + index),
    );
    const isLast = (page + 1) * pageSize >= count;
    const metadata = {
      resourceVersion: '1000000',
      ...(isLast ? {} : { continue: String(page + 1) }),
    };
    return Buffer.from(JSON.stringify({ kind, apiVersion: 'v1', metadata, items }));
  });

const pages: Readonly<Record<string, readonly Buffer[]>> = {
  '/api/v1/nodes': pagesOf(nodes, nodeAt, 'NodeList'),
  '/api/v1/pods': pagesOf(pods, (index) => podAt(index, nodes), 'PodList'),
};

const server = createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost');
  if (searchParams.get('watch') === 'true') {
    response.writeHead(200, { 'content-type': 'application/json' });
    response.flushHeaders();
  } else {
    const page = pages[pathname]?.[Number(searchParams.get('continue') ?? 0)];
    response.writeHead(page === undefined ? 404 : 200, {
      'content-type': 'application/json',
      'content-length': page?.length ?? 0,
    });
    response.end(page);
  }
});
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port));
process.once('disconnect', () => process.exit());
