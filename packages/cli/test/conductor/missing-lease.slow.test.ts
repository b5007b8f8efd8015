// Argo CD applies every object of `manifests conductor` except the Lease.
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, request as forward, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { resources } from '@gardener-inplace/api';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import {
  candidate,
  interruptAt,
  type ShootCluster,
  startShootCluster,
  withoutStrategyNote,
} from './shoot-cluster.js';

const lease =
  '{"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"namespace":"kube-system","name":"inplace-conductor-gpu"}}';
const advice = `create it yourself (Argo CD does not sync Leases): echo '${lease}' | kubectl create -f -`;

let shoot: ShootCluster;
let authorizer: Server | undefined;

beforeEach(async () => {
  shoot = await startShootCluster([]);
  shoot.put('a', {});
});

afterEach(async () => {
  authorizer?.close().closeAllConnections();
  await shoot.stop();
});

/**
 * The test cluster has no access reviews, so a server in front of it answers them as the
 * Deployment's roles would.
 */
async function forbidCreatingLeases(): Promise<void> {
  shoot.cluster.faults.add({
    match: { resource: 'leases', verb: 'create' },
    effect: { type: 'error', code: 403 },
  });
  authorizer = createServer((request, response) => {
    if (request.url?.includes('selfsubjectaccessreviews')) {
      void text(request).then((body) => {
        const { resource, verb } = JSON.parse(body).spec.resourceAttributes;
        const allowed = resource !== 'leases' || verb !== 'create';
        response
          .writeHead(201, { 'content-type': 'application/json' })
          .end(JSON.stringify({ status: { allowed } }));
      });
      return;
    }
    const passed = forward(
      shoot.cluster.url + request.url,
      { method: request.method, headers: request.headers },
      (answer) => {
        response.writeHead(answer.statusCode ?? 500, answer.headers).flushHeaders();
        answer.on('error', () => response.destroy()).pipe(response);
      },
    );
    request.pipe(passed).on('error', () => response.destroy());
  });
  await once(authorizer.listen(0, '127.0.0.1'), 'listening');
  const { port } = authorizer.address() as AddressInfo;
  writeFileSync(
    shoot.kubeconfig,
    shoot.cluster.kubeconfig().replace(shoot.cluster.url, `http://127.0.0.1:${port}`),
  );
}

it('with --follow, the first line says how to create the Lease, although no node needs an update yet', async () => {
  await forbidCreatingLeases();
  const { stderr } = await shoot.run('roll gpu --yes --follow', interruptAt('no node is marked'));
  const [firstLine] = stderr.split('\n');
  expect(firstLine).toBe(
    `warning: the Lease kube-system/inplace-conductor-gpu does not exist and may not be created; ${advice}`,
  );
});

it('a rollout that waits for the Lease gives the same advice, and starts once that is followed', async () => {
  await forbidCreatingLeases();
  shoot.put('a', candidate);
  let firstLine: string | undefined;
  const write = (line: string): void => {
    if (withoutStrategyNote(line) === '') return;
    if (firstLine === undefined) shoot.cluster.store.put(resources.leases, JSON.parse(lease));
    firstLine ??= line;
  };
  const { code } = await shoot.run('roll gpu --yes', { stderr: { write } });
  expect([firstLine, code, shoot.selections]).toEqual([expect.stringContaining(advice), 0, ['a']]);
});

it('says nothing about a Lease that exists', async () => {
  await forbidCreatingLeases();
  shoot.cluster.store.put(resources.leases, { metadata: conductorLease('gpu') });
  const { stderr } = await shoot.run('roll gpu --yes --follow', interruptAt('no node is marked'));
  expect(stderr).not.toContain('Lease');
});

it('says nothing about a Lease that it may create', async () => {
  const { stderr } = await shoot.run('roll gpu --yes --follow', interruptAt('no node is marked'));
  expect(stderr).not.toContain('Lease');
});
