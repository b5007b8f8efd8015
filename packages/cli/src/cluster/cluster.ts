// Connects a command to the clusters that its flags name, and closes the connections afterwards. It
// also recognizes a common mistake: a kubeconfig of the garden, which has no nodes of Shoots.
import { resources } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import {
  type CallOptions,
  type ClosableKubeClient,
  createKubeClient,
  createServerClock,
  type KubeClient,
  type KubeClientOptions,
  MissingAccessError,
  type RequestFacts,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { inClusterNamespace } from '@gardener-inplace/kube-runtime/internal';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { ifVisible, isHidden } from './visible.js';

/** The clusters that a command talks to. Without `--target-kubeconfig`, both are the same. */
export interface Cluster {
  /** The cluster with the MachineDeployments, MachineSets and Machines. */
  readonly control: KubeClient;
  /** The cluster with the Nodes, Pods and PodDisruptionBudgets. */
  readonly target: KubeClient;
  /** The namespace of the machines, or undefined for all namespaces. */
  readonly namespace: string | undefined;
  /** The timeout and abort signal to pass with every request. */
  readonly options: CallOptions;
  /** Returns the time in RFC 3339. It follows the API server if this computer's clock is wrong. */
  readonly now: () => string;
}

type RequestObserver = (facts: RequestFacts) => void;

/** The codes with which a command fails if it finds no nodes or machines. */
const notFoundCodes = ['NODE_UNKNOWN', 'POOL_UNKNOWN', 'NO_MACHINES'];

/**
 * Works like `withAnyCluster`, for work on nodes or machines. If that work fails because the
 * kubeconfig is that of a garden, the error says so.
 */
export function withCluster<T>(
  call: Call,
  work: (cluster: Cluster) => Promise<T>,
  observe?: RequestObserver,
): Promise<T> {
  const workOrExplain = (cluster: Cluster): Promise<T> =>
    work(cluster).catch(async (error: unknown) => {
      if (mayComeFromGarden(error)) await refuseGarden(cluster);
      throw error;
    });
  return withAnyCluster(call, workOrExplain, observe);
}

/**
 * Connects to the clusters, does the work, and closes the connections even if the work fails.
 *
 * @param observe is called for every request
 */
export async function withAnyCluster<T>(
  call: Call,
  work: (cluster: Cluster) => Promise<T>,
  observe?: RequestObserver,
): Promise<T> {
  const { flags, signal, env } = call;
  const timeoutMilliseconds = parseTimeLimit(call, 'request-timeout');
  const serverClock = createServerClock();
  const now = call.now ?? (() => new Date(serverClock.now()));
  const clients: ClosableKubeClient[] = [];

  function onRequest(facts: RequestFacts): void {
    serverClock.observe(facts);
    observe?.(facts);
  }

  async function connect(kubeconfig?: string, context?: string): Promise<ClosableKubeClient> {
    const options = { ...commonClientOptions(call), kubeconfig, context, env, onRequest };
    const client = await createKubeClient(options);
    clients.push(client);
    return client;
  }

  try {
    // An empty --kubeconfig counts as absent.
    const control = await connect(flags.kubeconfig || undefined, flags.context);
    const targetKubeconfig = flags['target-kubeconfig'];
    const target = targetKubeconfig === undefined ? control : await connect(targetKubeconfig);

    return await work({
      control,
      target,
      namespace: await resolveNamespace(call, control),
      options: { signal, timeoutMilliseconds },
      now: () => nowOf({ now }),
    });
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

/**
 * Fails if the cluster that should have the nodes is a garden. This costs requests, so call it only
 * after a command has failed or has found no nodes.
 *
 * @throws Problem `USAGE`
 */
export async function refuseGarden(cluster: Cluster): Promise<void> {
  const isKnownGarden = await isGarden(cluster).catch(() => false);
  if (!isKnownGarden) return;

  throw new Problem('USAGE', {
    where: cluster.control === cluster.target ? 'kubeconfig' : '--target-kubeconfig',
    detail: 'this cluster is a garden: it stores Shoots (core.gardener.cloud), but not their nodes',
    help: "use the Shoot's kubeconfig, or the seed's for a command that needs machines; the garden's is for impact and next",
  });
}

/** Whether a command would fail with this error if it ran against a garden. */
function mayComeFromGarden(error: unknown): boolean {
  if (error instanceof Problem) return notFoundCodes.includes(error.code);
  return isHidden(error) || error instanceof MissingAccessError;
}

/** Whether the target cluster shows the kinds of a garden, but neither nodes nor machines. */
async function isGarden({ control, target, namespace, options }: Cluster): Promise<boolean> {
  async function hasAny(resource: Resource): Promise<boolean> {
    const page = await ifVisible(target.list(resource, { ...options, namespace, limit: 1 }));
    return page !== undefined && page.items.length > 0;
  }

  if (await hasAny(resources.nodes)) return false;

  // Every user of a garden may list CloudProfiles.
  const hasGardenKinds =
    (await hasAny(resources.cloudProfiles)) || (await hasAny(resources.shoots));
  if (!hasGardenKinds) return false;

  // A test cluster may have the kinds of a garden together with machines.
  const hasMachines = control === target && (await hasAny(resources.machineDeployments));
  return !hasMachines;
}

const commonClientOptions = ({ stderr, version = 'unknown' }: Call): KubeClientOptions => ({
  userAgent: `kubectl-inplace/${version}`,
  // Flux removes the fields of every manager whose name begins with "kubectl" (fluxcd/pkg,
  // ssa/patch.go). With such a name, it would undo `pause`.
  fieldManager: 'gardener-inplace-plugin',
  onWarning: (text: string) => writeLine(stderr, `warning: ${text}`),
});

/** Chooses the namespace as kubectl does. Undefined means all namespaces. */
async function resolveNamespace(
  call: Call,
  { contextNamespace }: ClosableKubeClient,
): Promise<string | undefined> {
  if (call.flags['all-namespaces']) return undefined;
  return call.flags.namespace ?? contextNamespace ?? (await inClusterNamespace()) ?? 'default';
}

/** Parses a timeout flag to milliseconds. Returns undefined if the flag is absent. */
export function parseTimeLimit(
  { flags, command }: Call,
  flag: 'request-timeout' | 'timeout',
): number | undefined {
  const text = flags[flag];
  if (text === undefined) return undefined;

  // As in kubectl, a bare number is in seconds, and 0 means no limit.
  const milliseconds = readDuration(/^\d+$/.test(text) ? `${text}s` : text);
  if (milliseconds === 0) return Infinity;
  if (milliseconds !== undefined) return milliseconds;

  throw new Problem('USAGE', {
    where: `kubectl inplace ${command} --${flag}`,
    detail: `${JSON.stringify(text)} is not a valid duration`,
    help: 'for example 10s or 1m',
  });
}
