import { resources } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import {
  type CallOptions,
  type ClosableKubeClient,
  createKubeClient,
  createServerClock,
  inClusterNamespace,
  type KubeClient,
  MissingAccessError,
  type RequestFacts,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { ifVisible, isHidden } from './visible.js';

/** The clusters that a command talks to; they are one, unless machines and nodes live apart. */
export interface Cluster {
  /** Holds MachineDeployments, MachineSets and Machines. */
  readonly control: KubeClient;
  /** Holds Nodes, Pods and PodDisruptionBudgets. */
  readonly target: KubeClient;
  /** Of the machines; undefined: all. */
  readonly namespace: string | undefined;
  /** For every request. */
  readonly options: CallOptions;
  /** RFC 3339. It follows the API server if this computer's clock is wrong. */
  readonly now: () => string;
}

/**
 * For work on nodes or machines. If it fails because the kubeconfig is that of a garden, the error
 * says so.
 */
export const withCluster: typeof withAnyCluster = (call, work, observe) =>
  withAnyCluster(
    call,
    (cluster) =>
      work(cluster).catch(async (error: unknown) => {
        if (mayComeFromGarden(error)) await refuseGarden(cluster);
        throw error;
      }),
    observe,
  );

/** Opens the clusters, does the work and closes them, whatever happens. */
export async function withAnyCluster<T>(
  call: Call,
  work: (cluster: Cluster) => Promise<T>,
  observe?: (facts: RequestFacts) => void,
): Promise<T> {
  const { flags, signal, env } = call;
  const timeoutMilliseconds = parseTimeLimit(call, 'request-timeout');
  const clock = createServerClock();
  const onRequest = (facts: RequestFacts): void =>
    [clock.observe, observe].forEach((each) => each?.(facts));
  const opened: ClosableKubeClient[] = [];
  const open = async (
    kubeconfig: string | undefined,
    context: string | undefined,
  ): Promise<ClosableKubeClient> => {
    const client = await createKubeClient({
      ...clientOptions(call),
      kubeconfig,
      context,
      env,
      onRequest,
    });
    opened.push(client);
    return client;
  };
  try {
    const control = await open(flags.kubeconfig || undefined, flags.context);
    const target =
      flags['target-kubeconfig'] === undefined
        ? control
        : await open(flags['target-kubeconfig'], undefined);
    return await work({
      control,
      target,
      namespace: await resolveNamespace(call, control),
      options: { signal, timeoutMilliseconds },
      now: () => nowOf({ now: call.now ?? (() => new Date(clock.now())) }),
    });
  } finally {
    await Promise.all(opened.map((client) => client.close()));
  }
}

/** Whether a command fails like this in a garden. */
const mayComeFromGarden = (error: unknown): boolean =>
  isHidden(error) ||
  error instanceof MissingAccessError ||
  (error instanceof Problem &&
    ['NODE_UNKNOWN', 'POOL_UNKNOWN', 'NO_MACHINES'].includes(error.code));

/**
 * A test cluster has the API group core.gardener.cloud too, but also nodes or machines. Every user
 * of a garden may list CloudProfiles.
 */
async function isGarden({ control, target, namespace, options }: Cluster): Promise<boolean> {
  const shows = async (client: KubeClient, resource: Resource): Promise<boolean> =>
    Boolean(
      (await ifVisible(client.list(resource, { ...options, namespace, limit: 1 })))?.items.length,
    );
  if (await shows(target, resources.nodes)) return false;
  if (!(await shows(target, resources.cloudProfiles)) && !(await shows(target, resources.shoots))) {
    return false;
  }
  return control !== target || !(await shows(target, resources.machineDeployments));
}

/**
 * Costs requests, so call it only once a command has failed or found no nodes.
 *
 * @throws Problem `USAGE` if the cluster that should have the nodes is a garden.
 */
export async function refuseGarden(cluster: Cluster): Promise<void> {
  if (!(await isGarden(cluster).catch(() => false))) return;
  throw new Problem('USAGE', {
    where: cluster.control === cluster.target ? 'kubeconfig' : '--target-kubeconfig',
    detail: 'this cluster is a garden: it stores Shoots (core.gardener.cloud), but not their nodes',
    help: "use the Shoot's kubeconfig, or the seed's for a command that needs machines; the garden's is for impact and next",
  });
}

const clientOptions = ({ stderr, version = 'unknown' }: Call) => ({
  userAgent: `kubectl-inplace/${version}`,
  // Flux removes the fields of every manager whose name begins with "kubectl" (fluxcd/pkg,
  // ssa/patch.go), and with them a pause.
  fieldManager: 'gardener-inplace-plugin',
  onWarning: (text: string) => writeLine(stderr, `warning: ${text}`),
});

async function resolveNamespace(
  call: Call,
  { contextNamespace }: ClosableKubeClient,
): Promise<string | undefined> {
  if (call.flags['all-namespaces']) return undefined;
  return call.flags.namespace ?? contextNamespace ?? (await inClusterNamespace()) ?? 'default';
}

/** In milliseconds. Undefined if the flag is not given. */
export function parseTimeLimit(
  { flags, command }: Call,
  flag: 'request-timeout' | 'timeout',
): number | undefined {
  const text = flags[flag];
  if (text === undefined) return undefined;
  // As kubectl's: a bare number is in seconds, and 0 sets no limit.
  const milliseconds = readDuration(/^\d+$/.test(text) ? `${text}s` : text);
  if (milliseconds !== undefined) return milliseconds === 0 ? Infinity : milliseconds;
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command} --${flag}`,
    detail: `${JSON.stringify(text)} is not a valid duration`,
    help: 'for example 10s or 1m',
  });
}
