// Defines the agent's config after defaults are filled in, and the keys that `inPlacePools` allows.
import { isRecord } from '@gardener-inplace/api/internal';
import type { ConfigProblem } from '@gardener-inplace/kube-runtime';
import type { Timeouts, TokenFile } from '@gardener-inplace/node-update';

/** The config file of `gardener-inplace-node-agent`. */
export interface AgentConfig {
  /** The host name in lower case, if the file names no Node. */
  readonly nodeName: string;
  /** Set if the file names no Node: it is then found by its label `kubernetes.io/hostname`. */
  readonly findByHostName?: boolean;
  /**
   * Obey InPlacePools instead of an OperatingSystemConfig. The Node is then found by its name,
   * never by a label. Default: false.
   */
  readonly inPlacePools?: boolean;
  /** Directory with the node's files. Default `/`. */
  readonly root: string;
  /**
   * The agent's kubeconfig, a path on the node, or the URL of a server that asks for no
   * credentials.
   */
  readonly kubeconfig: string | undefined;
  readonly server: string | undefined;
  readonly secretName: string | undefined;
  /** Program and first arguments. Default `systemctl`; required where `root` is not `/`. */
  readonly systemctl: readonly string[] | undefined;
  readonly ctr: readonly string[] | undefined;
  readonly commandPrefix: readonly string[] | undefined;
  readonly kubeletHealthURL: string | undefined;
  /** File with the boot ID, not relative to `root`. */
  readonly bootIdPath: string | undefined;
  readonly ownUnit: string | undefined;
  /**
   * Units of a config that are never written or removed, in addition to
   * `gardener-node-agent.service`.
   */
  readonly unmanagedUnits?: readonly string[];
  /**
   * Files of a config that are never written or removed, in addition to
   * `/opt/bin/gardener-node-agent`.
   */
  readonly unmanagedFiles?: readonly string[];
  /**
   * The only field of /etc/os-release that gives the OS version. Default: `PRETTY_NAME` and
   * `VERSION_ID`.
   */
  readonly osVersionField?: string;
  /**
   * Program and first arguments that download an OS version, the last argument, before the drain.
   */
  readonly osStageCommand?: readonly string[];
  readonly containerd?: readonly string[];
  /** Whether registry mirrors that ask for it are probed. Default: only if `root` is `/`. */
  readonly probeRegistries?: boolean;
  /**
   * URL of the API server, and a file on the node with its certificate authorities, for kubeconfigs
   * that the agent writes.
   */
  readonly apiServer: string | undefined;
  readonly clusterCA: string | undefined;
  readonly tokens: readonly TokenFile[];
  /** Default: `info`. */
  readonly logLevel?: 'debug' | 'info' | 'warn' | 'error';
  /** Port of /healthz, /readyz and /metrics. Default: no port is opened. */
  readonly probePort?: number;
  /** In milliseconds. The file has durations such as `10m`, or seconds. */
  readonly timeouts: Partial<Timeouts>;
  readonly health?: {
    /** Renew the heartbeat Lease. Default: true. */
    readonly heartbeat?: boolean;
    /** Keep the condition SystemdUnitsReady. Default: true. */
    readonly units?: boolean;
    /** Restart an unhealthy kubelet or containerd, and services on request. Default: true. */
    readonly supervision?: boolean;
    /** Milliseconds between checks. Default: 30 seconds. */
    readonly interval?: number;
    /** Milliseconds of failed probes before a restart. Default: 1 minute. */
    readonly restartAfter?: number;
  };
}

export const defaultHealth = {
  heartbeat: true,
  units: true,
  supervision: true,
  interval: 30_000,
  restartAfter: 60_000,
};

/** The keys that have an effect with `inPlacePools`. */
const poolModeKeys = [
  'inPlacePools',
  'nodeName',
  'kubeconfig',
  'server',
  'commandPrefix',
  'logLevel',
  'probePort',
  'root',
  'systemctl',
  'bootIdPath',
  'timeouts',
  'timeouts.reboot',
  'timeouts.poll',
  'timeouts.kubeletHealth',
  'kubeletHealthURL',
];

/**
 * Reports every key that an agent with `inPlacePools` would silently ignore, because the key
 * concerns an OperatingSystemConfig.
 */
export function poolModeProblems(
  file: Readonly<Record<string, unknown>>,
): readonly ConfigProblem[] {
  if (file['inPlacePools'] !== true) return [];

  const timeoutPaths = listDefinedKeys(file['timeouts']).map((key) => `timeouts.${key}`);
  return [...listDefinedKeys(file), ...timeoutPaths]
    .filter((path) => !poolModeKeys.includes(path))
    .map((path) => ({ path, detail: 'has no effect with inPlacePools', help: 'remove it' }));
}

function listDefinedKeys(section: unknown): readonly string[] {
  if (!isRecord(section)) return [];
  return Object.keys(section).filter((key) => section[key] !== undefined);
}
