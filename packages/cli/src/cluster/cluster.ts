import { readDuration } from '@gardener-inplace/api/helpers';
import {
  type CallOptions,
  type ClosableKubeClient,
  createKubeClient,
  createServerClock,
  inClusterNamespace,
  type KubeClient,
  type RequestFacts,
} from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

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

/** Opens the clusters, does the work and closes them, whatever happens. */
export async function withCluster<T>(
  call: Call,
  work: (cluster: Cluster) => Promise<T>,
  observe?: (facts: RequestFacts) => void,
): Promise<T> {
  const { flags, signal, env } = call;
  const timeoutMilliseconds = timeLimitOf(call, 'request-timeout');
  const clock = createServerClock();
  const onRequest = (facts: RequestFacts): void => [clock.observe, observe].forEach((each) => each?.(facts));
  const opened: ClosableKubeClient[] = [];
  const open = async (kubeconfig: string | undefined, context: string | undefined): Promise<ClosableKubeClient> => {
    const client = await createKubeClient({ ...clientOptions(call), kubeconfig, context, env, onRequest });
    opened.push(client);
    return client;
  };
  try {
    const control = await open(flags.kubeconfig || undefined, flags.context);
    const target = flags['target-kubeconfig'] === undefined ? control : await open(flags['target-kubeconfig'], undefined);
    return await work({
      control,
      target,
      namespace: await namespaceOf(call, control),
      options: { signal, timeoutMilliseconds },
      now: () => nowOf({ now: call.now ?? (() => new Date(clock.now())) }),
    });
  } finally {
    await Promise.all(opened.map((client) => client.close()));
  }
}

const clientOptions = ({ stderr, version = 'unknown' }: Call) => ({
  userAgent: `kubectl-inplace/${version}`,
  fieldManager: 'kubectl-inplace',
  onWarning: (text: string) => writeLine(stderr, `warning: ${text}`),
});

async function namespaceOf(call: Call, { contextNamespace }: ClosableKubeClient): Promise<string | undefined> {
  if (call.flags['all-namespaces']) return undefined;
  return call.flags.namespace ?? contextNamespace ?? (await inClusterNamespace()) ?? 'default';
}

/** In milliseconds. Undefined if the flag is not given. */
export function timeLimitOf({ flags, command }: Call, flag: 'request-timeout' | 'timeout'): number | undefined {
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
