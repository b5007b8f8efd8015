import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { createAuthority } from '@gardener-inplace-tests/cluster/control-plane';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import type { StoryContext } from '../../checks/check.js';

export const refusal = 'the guest is still being migrated';

const configurations = {
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingWebhookConfiguration',
  plural: 'validatingwebhookconfigurations',
  namespaced: false,
};

/**
 * Refuses to evict the pods that are in the set. It answers 429, as KubeVirt does: `kubectl drain`
 * gives up on any other code.
 */
export async function startEvictionWebhook(
  client: KubeClient,
  protectedPods: ReadonlySet<string>,
  undo: StoryContext['undo'],
): Promise<void> {
  async function answer(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const { request, ...review } = (await json(incoming)) as {
      readonly request: { readonly uid: string; readonly name: string };
    };
    const verdict = protectedPods.has(request.name)
      ? { allowed: false, status: { code: 429, message: refusal } }
      : { allowed: true };
    // Node would close an idle connection after five seconds, just as kubectl asks again.
    outgoing
      .writeHead(200, { 'content-type': 'application/json', connection: 'close' })
      .end(JSON.stringify({ ...review, response: { uid: request.uid, ...verdict } }));
  }
  const authority = await createAuthority();
  const { certificate, key } = await authority.server('127.0.0.1');
  const server = createServer({ cert: certificate, key }, (incoming, outgoing) => {
    void answer(incoming, outgoing);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await undo.add(() => server.close().closeAllConnections());
  const webhook = {
    name: 'guests.example.com',
    clientConfig: {
      url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
      caBundle: btoa(authority.certificate),
    },
    rules: [
      {
        apiGroups: [''],
        apiVersions: ['v1'],
        resources: ['pods/eviction'],
        operations: ['CREATE'],
      },
    ],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  await client.create(configurations, { metadata: { name: 'guests' }, webhooks: [webhook] });
}
