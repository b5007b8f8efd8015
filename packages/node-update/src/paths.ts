import { commandLogs } from '@gardener-inplace/api/internal';

/** Where things are on a node. */
export const paths = {
  /** The agent's journal. */
  journal: '/var/lib/gardener-inplace-node-agent/journal.json',
  /** Copy of the last journal that had to be rebuilt. */
  damagedJournal: '/var/lib/gardener-inplace-node-agent/damaged-journal.json',
  /** The agent's own copy of the last applied config. */
  lastApplied: '/var/lib/gardener-inplace-node-agent/last-applied-osc.yaml',
  /**
   * The config of the current run, kept so that the run finishes with the config it started with.
   */
  inProgress: '/var/lib/gardener-inplace-node-agent/in-progress-osc.yaml',
  lock: '/var/lib/gardener-inplace-node-agent/agent.lock',
  commandOutput: commandLogs.update,
  /** Runs the OS update command, and notes in the next file that it began and how it ended. */
  commandSupervisor: '/var/lib/gardener-inplace-node-agent/run-os-update.cjs',
  commandTrace: '/var/lib/gardener-inplace-node-agent/end-of-os-update.log',
  /** The last applied config, shared with gardener-node-agent. */
  foreignLastApplied: '/var/lib/gardener-node-agent/last-applied-osc.yaml',
  /**
   * gardener-node-agent's list of remaining work. Removed when this agent takes over, so that
   * outdated work is never resumed.
   */
  foreignChanges: '/var/lib/gardener-node-agent/last-computed-osc-changes.yaml',
  machineName: '/var/lib/gardener-node-agent/machine-name',
  bootstrapToken: '/var/lib/gardener-node-agent/credentials/bootstrap-token',
  units: '/etc/systemd/system',
  kubeletKubeconfig: '/var/lib/kubelet/kubeconfig-real',
  kubeletBootstrapKubeconfig: '/var/lib/kubelet/kubeconfig-bootstrap',
  kubeletPki: '/var/lib/kubelet/pki',
  kubeletClientCertificate: '/var/lib/kubelet/pki/kubelet-client-current.pem',
  cpuManagerState: '/var/lib/kubelet/cpu_manager_state',
} as const;

export const kubeletUnit = 'kubelet.service';
