import type { Schedule } from '../decide/delay.js';
import type { Ports } from '../ports.js';
import type { Settings } from '../settings.js';

export interface Agent {
  readonly ports: Ports;
  readonly settings: Settings;
  readonly signal: AbortSignal;
  readonly memory?: AgentMemory;
}

/** State of one process, mostly timers. Everything that must survive a restart is in the journal. */
export interface AgentMemory {
  schedule?: Schedule;
  /** The current step, and when it began in monotonic milliseconds. Polling a slow unit does not reset that time. */
  step?: { readonly key: string; readonly since: number } | undefined;
  /** The applied checksum for which containerd's files were last found correct. */
  containerdCheckedFor?: string | undefined;
  hasRepairedContainerd?: boolean;
  /** When the journal was first found damaged, in monotonic milliseconds. */
  damagedSince?: number | undefined;
}
