import type { Schedule } from '../decide/delay.js';
import type { StagingFailure } from '../decide/staging.js';
import type { Ports } from '../ports.js';
import type { Settings } from '../settings.js';

export interface Agent {
  readonly ports: Ports;
  readonly settings: Settings;
  readonly signal: AbortSignal;
  readonly memory?: AgentMemory;
}

/**
 * State of one process, mostly timers. Everything that must survive a restart is in the journal.
 */
export interface AgentMemory {
  schedule?: Schedule;
  /**
   * The current step, and when it began in monotonic milliseconds. Polling a slow unit does not
   * reset that time.
   */
  step?: { readonly key: string; readonly since: number } | undefined;
  /** The applied checksum for which containerd's files were last found correct. */
  containerdCheckedFor?: string | undefined;
  hasRepairedContainerd?: boolean;
  /** When the journal was first found damaged, in monotonic milliseconds. */
  damagedSince?: number | undefined;
  staging?: StagingMemory | undefined;
}

/** How the staging of one held-back config has gone so far. */
export interface StagingMemory {
  readonly checksum: string;
  /** When this process first saw the config, in monotonic milliseconds. */
  readonly seenAt: number;
  /** In a row. */
  failures: number;
  lastFailure: StagingFailure | undefined;
  /** Paths of the files that this process has staged. */
  fetched?: Set<string>;
  /** Set during a download. */
  onSecretChange?: (() => void) | undefined;
}
