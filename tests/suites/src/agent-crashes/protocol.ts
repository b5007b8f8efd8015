/**
 * What the probe in a process reports, one JSON line each. The process is blocked until it has the
 * reply.
 */
export type Report = OperationReport | IdleReport;

export interface OperationReport {
  readonly when: 'before' | 'after';
  /** A file operation such as `rename`, an HTTP method, `run`, `spawn`, `exit` or `command`. */
  readonly verb: string;
  /** Paths are those on the node. */
  readonly args: readonly string[];
  /** The operation only reads, or it failed. */
  readonly changesNothing?: boolean;
  /** The process that `spawn` started. */
  readonly pid?: number | undefined;
}

/** The agent has nothing to do until time passes or something happens outside it. */
export interface IdleReport {
  readonly when: 'idle';
  /** Virtual time at which its next sleep ends. */
  readonly wakesAt: number;
  /** It is in a short sleep, as when it waits for the kubelet or a reboot. */
  readonly isPolling: boolean;
}

export interface Reply {
  /** For `idle`: the new virtual time. If absent, an event is on its way to the agent. */
  readonly now?: number;
  /** For `run`: the result of the program. */
  readonly exitCode?: number;
  readonly output?: string;
}

export interface ProbeSettings {
  readonly root: string;
  /** Virtual time in milliseconds since the epoch. */
  readonly now: number;
  /** The only ports that the process may connect to. */
  readonly ports: readonly number[];
  /** Processes of this machine that outlived an earlier agent. */
  readonly orphans: readonly number[];
  /** Also report reads, and the moment before each operation. */
  readonly reportsAll: boolean;
  readonly probeFile: string;
  readonly savesCodeCache: boolean;
}

export const settingsVariable = 'AGENT_CRASHES_PROBE';
/** Every process reports on this file descriptor. */
export const ownChannel = 3;
/** The agent passes this one on to the supervisor of the OS update command. */
export const supervisorChannel = 4;
