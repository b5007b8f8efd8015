import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type ControlPlaneOptions,
  startControlPlane,
} from '@gardener-inplace-tests/cluster/control-plane';
import { resources, type Secret } from '@gardener-inplace/api';
import { createInformer, createKubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { Side } from '../landscape/clusters.js';
import type { SceneContext } from '../scenes/stage.js';

/** The API server of a single test node. It approves and signs every certificate request. */
export interface NodeCluster extends Side {
  /** The cluster's CA certificate in PEM. */
  readonly authority: string;
  /** Creates or updates a Secret in kube-system. */
  putSecret(secret: Secret): Promise<void>;
}

export const base64 = (text: string): string => Buffer.from(text).toString('base64');
export const fromBase64 = (text = ''): string => Buffer.from(text, 'base64').toString();

export const secretWith = (name: string, data: Readonly<Record<string, string>>): Secret => ({
  metadata: { name },
  data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, base64(value)])),
});

export async function startNodeCluster(
  { undo, report }: SceneContext,
  options: ControlPlaneOptions = {},
): Promise<NodeCluster> {
  const controllers = ['certificatesigningrequest-signing-controller'];
  const controlPlane = await startControlPlane({
    controllers,
    readyWithinSeconds: 180,
    ...options,
  });
  await undo.add(() => controlPlane.stop());
  const client = await createKubeClient({
    kubeconfig: controlPlane.kubeconfig(),
    userAgent: 'interop/1',
    fieldManager: 'interop',
  });
  await undo.add(() => client.close());

  const approve = ({ metadata }: KubeObject): void => {
    const body = {
      status: { conditions: [{ type: 'Approved', status: 'True', reason: 'Interop' }] },
    };
    client
      .patch(
        resources.certificateSigningRequests,
        { name: metadata?.name ?? '' },
        { type: 'merge', body },
        { subresource: 'approval' },
      )
      .catch((error: Error) => report(`     cannot approve ${metadata?.name}: ${error.message}`));
  };
  const stopping = new AbortController();
  const requests = createInformer<KubeObject>(client, resources.certificateSigningRequests);
  requests.onChange({ added: approve });
  const running = requests.start(stopping.signal);
  await undo.add(() => {
    stopping.abort();
    return running;
  });

  return {
    controlPlane,
    client,
    authority: await readFile(join(controlPlane.folder ?? '', 'authority.crt'), 'utf8'),
    putSecret: async (secret) => {
      const body = { apiVersion: 'v1', kind: 'Secret', ...secret };
      await client.patch(
        resources.secrets,
        { namespace: 'kube-system', name: secret.metadata?.name ?? '' },
        { type: 'apply', body },
      );
    },
  };
}

const apiGroup = 'rbac.authorization.k8s.io';
const bindings = {
  group: apiGroup,
  version: 'v1',
  plural: 'clusterrolebindings',
  kind: 'ClusterRoleBinding',
  namespaced: false,
};

/** Binds a ClusterRole to groups. */
export async function grant(
  { client }: NodeCluster,
  role: string,
  groups: readonly string[],
): Promise<void> {
  await client.create(bindings, {
    metadata: { generateName: 'interop-' },
    roleRef: { apiGroup, kind: 'ClusterRole', name: role },
    subjects: groups.map((name) => ({ apiGroup, kind: 'Group', name })),
  });
}
