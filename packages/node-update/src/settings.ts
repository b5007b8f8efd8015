/** Every phase has one deadline of its own; none is nested in another. Milliseconds. */
export interface Timeouts {
  /** Limit for one run of the OS update command. Default: 10 minutes. */
  readonly osCommand: number;
  /** Pause before the command is retried after a network problem. Default: 30 seconds. */
  readonly osRetryPause: number;
  /** How long after its first run the command may be retried. Default: 5 minutes. */
  readonly osRetryWindow: number;
  /** How long to wait for the reboot after the command succeeded. Default: 15 minutes. */
  readonly reboot: number;
  /** How long to wait for a healthy kubelet after a restart or reboot. Default: 5 minutes. */
  readonly kubeletHealth: number;
  /** How long any other step may keep failing before the update fails. Default: 10 minutes. */
  readonly step: number;
  /** Interval between checks while the agent waits for something. Default: 1 second. */
  readonly poll: number;
  /** Interval between reconciliations when nothing changes. Default: 10 minutes. */
  readonly resync: number;
}

/** The agent's options with the defaults filled in. */
export interface Settings {
  readonly nodeName: string;
  /** Used while the Node does not exist or does not name its Secret. */
  readonly secretName?: string;
  /** The agent's own unit. When it changes, the agent exits and its supervisor restarts it. */
  readonly ownUnit: string;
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
   * Default: the OS is not staged.
   */
  readonly osStageCommand?: readonly string[];
  /** The agent's kubeconfig; renewed with a certificate authority rotation. */
  readonly agentKubeconfig: string;
  /**
   * URL of the API server for kubeconfigs that are written. Default: the one that the replaced
   * kubeconfig names.
   */
  readonly apiServer?: string;
  /** The cluster's certificate authorities, for kubeconfigs that are written. */
  readonly clusterCA: string;
  readonly timeouts: Timeouts;
}

const second = 1000;
const minute = 60 * second;

/** A timer of the runtime that is longer, almost 25 days, fires at once. */
export const longestTimer = 2 ** 31 - 1;

/** The time limits and intervals that apply where `timeouts` names none, in milliseconds. */
export const defaultTimeouts: Timeouts = {
  osCommand: 10 * minute,
  osRetryPause: 30 * second,
  osRetryWindow: 5 * minute,
  reboot: 15 * minute,
  kubeletHealth: 5 * minute,
  step: 10 * minute,
  poll: second,
  resync: 10 * minute,
};

export const defaultSettings = {
  ownUnit: 'gardener-node-agent.service',
  agentKubeconfig: '/var/lib/gardener-node-agent/credentials/kubeconfig',
  clusterCA: '/var/lib/gardener-node-agent/cluster-ca.crt',
  timeouts: defaultTimeouts,
} as const;
