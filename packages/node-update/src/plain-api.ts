import { type Input, type Node, type Pod, type Secret, toPlain } from '@gardener-inplace/api';
import type { NodeApi } from './ports.js';

/** A `NodeApi` that returns objects as its client provides them. */
export interface ClientApi extends Pick<
  NodeApi,
  'getLeaseRenewal' | 'deletePod' | 'watchNode' | 'watchSecret'
> {
  getNode(): Promise<Input<Node> | undefined>;
  /** JSON merge patch. `undefined` when its resourceVersion was stale. */
  patchNode(body: object): Promise<Input<Node> | undefined>;
  getSecret(name: string): Promise<Input<Secret> | undefined>;
  /** Every pod bound to this node. */
  listPods(): Promise<readonly Input<Pod>[]>;
  /** What a working watch last delivered. With these two methods an idle agent makes no reads. */
  watchedNode?(): Input<Node> | undefined;
  watchedSecret?(name: string): Input<Secret> | undefined;
}

const plainNode = toPlain<Node | undefined>;
const plainSecret = toPlain<Secret | undefined>;

/**
 * Turns a client's Dates into strings. The agent compares times, and writes them to its journal.
 */
export const withPlainObjects = (api: ClientApi): NodeApi => ({
  getNode: async () => plainNode(await api.getNode()),
  patchNode: async (body) => plainNode(await api.patchNode(body)),
  getSecret: async (name) => plainSecret(await api.getSecret(name)),
  listPods: async () => (await api.listPods()).map(toPlain<Pod>),
  deletePod: (pod) => api.deletePod(pod),
  watchNode: (changed, signal) => api.watchNode(changed, signal),
  watchSecret: (name, changed, signal) => api.watchSecret(name, changed, signal),
  ...(api.getLeaseRenewal && { getLeaseRenewal: async () => api.getLeaseRenewal?.() }),
  ...(api.watchedNode && { watchedNode: () => plainNode(api.watchedNode?.()) }),
  ...(api.watchedSecret && {
    watchedSecret: (name: string) => plainSecret(api.watchedSecret?.(name)),
  }),
});
