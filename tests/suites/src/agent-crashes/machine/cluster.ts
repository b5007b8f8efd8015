import { marks, type Node, type OperatingSystemConfig, resources } from '@gardener-inplace/api';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';

export const nodeName = 'node-1';
export const secretName = 'gardener-node-agent-pool';
export const tokenSecret = 'token';
/** The signer's certificates are this prefix and the request, which contains the public key. */
export const signedPrefix = 'signed request ';
const namespace = 'kube-system';

export const newNode: Node = {
  metadata: {
    name: nodeName,
    uid: 'node-uid',
    labels: { [marks.nodeAgentSecretName]: secretName, foreign: 'label' },
  },
  spec: {},
  status: {},
};

export const resultOf = (node: Node | undefined): string | undefined =>
  node?.metadata?.labels?.[marks.updateResult];

/**
 * Stand-ins for the other users of the API server: gardenlet, the orchestrator, the signer and a
 * DaemonSet controller.
 */
export class Cluster {
  /** Checksum of the config in the Secret. */
  checksum: string | undefined;
  orders = 0;
  /** Pods that were deleted since the last order. */
  deletedPods: string[] = [];
  readonly #store: TestCluster['store'];

  constructor(server: TestCluster, node: Node) {
    const { store } = server;
    this.#store = store;
    store.put(resources.nodes, node);
    for (const name of ['network', 'logs']) this.#createPod(name);
    server.onWrite(({ verb, resource, name, after }) => {
      if (verb === 'create' && resource.plural === 'certificatesigningrequests') {
        const request = atob(
          (after as { spec?: { request?: string } }).spec?.request ?? '',
        ).replaceAll(/-----.+-----|\n/g, '');
        store.put(resource, {
          metadata: {},
          ...after,
          status: { certificate: btoa(signedPrefix + request) },
        });
      }
      if (verb === 'delete' && resource.plural === 'pods') {
        this.deletedPods.push(name);
        store.remove(resource, { namespace, name });
        this.#createPod(name);
      }
    });
  }

  get node(): Node {
    return this.#store.get(resources.nodes, { name: nodeName }) as Node;
  }

  setConfig(config: OperatingSystemConfig): void {
    const secret = nodeAgentSecretOf(config);
    this.checksum = secret.metadata?.annotations?.[marks.secretChecksum];
    this.#store.put(resources.secrets, secret);
  }

  setToken(token: string): void {
    this.#store.put(resources.secrets, {
      metadata: { name: tokenSecret, namespace },
      data: { token: btoa(token) },
    });
  }

  /** Asks the agent to stage the config in the Secret at once. */
  requestStaging(): void {
    const { node } = this;
    const request = JSON.stringify({
      owner: 'test',
      checksum: this.checksum,
      since: '2026-01-01T00:00:00Z',
    });
    const annotations = { ...node.metadata?.annotations, [marks.stagingRequest]: request };
    this.#store.put(resources.nodes, { ...node, metadata: { ...node.metadata, annotations } });
  }

  /** Marks the node as drained and ready for its update, and removes an earlier result. */
  order(): void {
    this.orders += 1;
    this.deletedPods = [];
    const since = new Date(Date.UTC(2026, 0, this.orders)).toISOString().replace('.000', '');
    const { metadata, status } = this.node;
    const { [marks.updateResult]: _result, ...labels } = metadata?.labels ?? {};
    const {
      [marks.updateFailedReason]: _reason,
      [marks.attempt]: _attempt,
      ...annotations
    } = metadata?.annotations ?? {};
    const others = status?.conditions?.filter(({ type }) => type !== 'InPlaceUpdate') ?? [];
    this.#store.put(resources.nodes, {
      metadata: {
        ...metadata,
        labels: { ...labels, [marks.candidate]: 'true', [marks.selected]: 'true' },
        annotations: {
          ...annotations,
          [marks.target]: 'hash',
          [marks.selectedSince]: since,
          [marks.readyFor]: `hash@${since}`,
        },
      },
      spec: { unschedulable: true },
      status: {
        ...status,
        conditions: [
          ...others,
          { type: 'InPlaceUpdate', status: 'True', reason: 'ReadyForUpdate' },
        ],
      },
    });
  }

  /** What a healthy kubelet writes to its Node. */
  showVersions(kubelet: string, system: string): void {
    const { node } = this;
    const nodeInfo = { kubeletVersion: `v${kubelet}`, osImage: `Test Linux ${system}` };
    const shown = node.status?.nodeInfo;
    if (shown?.kubeletVersion === nodeInfo.kubeletVersion && shown.osImage === nodeInfo.osImage) {
      return;
    }
    this.#store.put(resources.nodes, { ...node, status: { ...node.status, nodeInfo } });
  }

  #createPod(name: string): void {
    this.#store.put(resources.pods, {
      metadata: { name, namespace },
      spec: { nodeName, containers: [{ name, image: name }] },
    });
  }
}
