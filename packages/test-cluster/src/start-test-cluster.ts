import { refuseMisspeltOptions } from '@gardener-inplace/api/internal';
import { webhookAdmission } from './admission/webhook-admission.js';
import type { WriteRecord } from './audit/write-record.js';
import { runDisruptionController } from './eviction/disruption-controller.js';
import { createFaults } from './faults/faults.js';
import type { RequestFacts } from './faults/fault.js';
import { handle } from './http/handle.js';
import { serve } from './http/serve.js';
import { kubeconfigFor } from './kubeconfig.js';
import { runNamespaceController } from './namespaces/namespace-controller.js';
import { runGarbageCollector } from './owners/garbage-collector.js';
import { runCustomResourceDefinitions } from './served/custom-resource-definitions.js';
import { servedResources } from './served/served-resources.js';
import type { ServerContext } from './server-context.js';
import { loadStore, saveStore } from './store/save-store.js';
import { createStore } from './store/store.js';
import type { TestCluster, TestClusterOptions } from './test-cluster.js';
import { createWatchHub } from './watch/watch-hub.js';

/**
 * Starts an API server in memory. To make requests slow or fail, pass a {@link Fault} to its
 * `faults.add`.
 *
 * It serves the built-in kinds that node updates use, Gardener's kinds, and any CRD that you
 * create, in its storage version. It has the subresources `status`, `eviction`, `binding`,
 * `approval` and `scale`. It calls validating webhooks, taints new nodes, keeps the status of
 * PodDisruptionBudgets, collects garbage and deletes namespaces.
 *
 * Beyond the main gaps that the manual lists, it differs from kube-apiserver in these ways:
 * - The wording of errors and the default values of pods can differ.
 * - Only metadata, ConfigMaps, Secrets, nodes, pods, PodDisruptionBudgets, Leases and Events are
 *   validated.
 * - Events are written through `events.k8s.io`. Core `v1` Events can only be read, and are not in
 *   discovery.
 * - There is no `log`, `exec` or `resize`, and no `scale` for CRDs, autoscalers or webhooks.
 * - An object whose owner never existed is not collected.
 *
 * @example
 * import { resources } from '@gardener-inplace/api';
 * import { createKubeClient } from '@gardener-inplace/kube-runtime';
 * import { startTestCluster } from '@gardener-inplace/test-cluster';
 *
 * const cluster = await startTestCluster();
 * // A rollout starts only nodes that are Ready.
 * const status = { conditions: [{ type: 'Ready', status: 'True' }] };
 * cluster.store.put(resources.nodes, { metadata: { name: 'metal-1' }, status });
 *
 * const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test/1.0.0' });
 * await client.get(resources.nodes, { name: 'metal-1' });
 * await client.close();
 * await cluster.stop();
 */
export async function startTestCluster(options: TestClusterOptions = {}): Promise<TestCluster> {
  refuseMisspeltOptions('startTestCluster', options, [
    'port',
    'tls',
    'resources',
    'namespaces',
    'webhookServices',
    'compactAfter',
    'bookmarkIntervalMilliseconds',
    'now',
  ]);
  const now = options.now ?? (() => new Date());
  const served = servedResources(options.resources);
  const store = createStore(served, { compactAfter: options.compactAfter ?? 10_000, now });
  const hub = createWatchHub(store);
  const faults = createFaults();
  const writes = listeners<WriteRecord>();
  const requests = listeners<RequestFacts>();
  const stopping = new AbortController();
  const namespaces = runNamespaceController(served, store, {
    policy: options.namespaces ?? 'created',
    now,
  });
  const context: ServerContext = {
    served,
    store,
    now,
    admit: webhookAdmission(served, store, options.webhookServices ?? {}),
    audit: writes.tell,
    namespaces,
    bookmarkIntervalMilliseconds: options.bookmarkIntervalMilliseconds ?? 60_000,
  };
  const parts = { context, faults, hub, onRequest: requests.tell, stopped: stopping.signal };

  const garbageCollector = runGarbageCollector(served, store, now);
  const endControllers = [
    runDisruptionController(served, store, now),
    runCustomResourceDefinitions(served, store),
    garbageCollector.stop,
    namespaces.stop,
  ];

  const { tls } = options;
  const server = await serve({
    port: options.port ?? 0,
    tls,
    onRequest: (message, response) => {
      void handle(parts, message, response);
    },
  });

  return {
    url: server.url,
    kubeconfig: () => kubeconfigFor(server.url, tls && (tls.caBundle ?? tls.certificate)),
    store,
    faults,
    watches: {
      get count() {
        return hub.open().length;
      },
      bookmark: () => hub.open().forEach((watch) => watch.sendBookmark()),
      drop: (how, resource) =>
        hub
          .open()
          .filter((watch) => resource === undefined || watch.resource.plural === resource)
          .forEach((watch) => watch.end(how)),
    },
    get connections() {
      return server.connections();
    },
    onWrite: writes.add,
    onRequest: requests.add,
    save: () => saveStore(served, store),
    load: (yaml) => {
      loadStore(served, store, yaml);
      garbageCollector.reset();
      hub.open().forEach((watch) => watch.end('close'));
    },
    stop: () => {
      stopping.abort();
      endControllers.forEach((end) => end());
      hub.close();
      return server.close();
    },
  };
}

function listeners<T>() {
  const all = new Set<(value: T) => void>();
  return {
    add: (listener: (value: T) => void) => {
      all.add(listener);
      return () => {
        all.delete(listener);
      };
    },
    /** A listener that throws is a warning; it changes no answer. */
    tell: (value: T) => {
      // A copy, because a listener may add or remove listeners.
      const currentListeners = [...all];
      for (const listener of currentListeners) {
        try {
          listener(value);
        } catch (error) {
          process.emitWarning(error instanceof Error ? error : new Error(String(error)));
        }
      }
    },
  };
}
