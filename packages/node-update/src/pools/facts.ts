import type { Node } from '@gardener-inplace/api';
import type { HostReport } from '@gardener-inplace/node-state/agent';
import type { CommandResult } from '../ports.js';
import type { Timeouts } from '../settings.js';
import type { PoolJournal } from './journal.js';
import type { Work } from './work.js';

/** What `decidePoolAction` decides from. */
export interface PoolFacts {
  readonly journal: PoolJournal;
  /** ID of the current boot. */
  readonly bootID: string;
  /** Milliseconds on the monotonic clock, for deadlines and pauses. */
  readonly monotonicNow: number;
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly timeouts: Pick<Timeouts, 'poll' | 'reboot'> & Partial<Timeouts>;
  /** Read only if `needsNode` or `looksAtNode`. */
  readonly node?: Node | undefined;
  /**
   * Since when the Node could not be read before a step that needs it drained, on the monotonic
   * clock.
   */
  readonly unreadSince?: number | undefined;
  /** The pools that the node obeys, each with its work. Read only between runs. */
  readonly obeyedPools?: readonly ObeyedPool[];
  /** Node and pools come from consistent reads that were made for this decision. */
  readonly isConfirmed?: boolean;
  /**
   * By pool: the last result of `upToDate`, unless a run has begun or `apply` was started since.
   */
  readonly answers: ReadonlyMap<string, Answer>;
  /** What became of the journal's command. `lost`: it is gone without a result. */
  readonly command?: CommandResult | 'running' | 'lost' | undefined;
  /** Whether the host asks for a reboot. */
  readonly isRebootRequired?: boolean;
  /** Whether a shutdown is scheduled or has begun. Read only while the end of a run is judged. */
  readonly isGoingDown?: boolean;
  /** Read only while a success is waiting to be reported. */
  readonly kubelet?: KubeletSigns | undefined;
  /** This process's last request to reboot, why it failed, and when it made the first one. */
  readonly rebootRequest?:
    | { readonly since: number; readonly first: number; readonly error?: string }
    | undefined;
  /** This process has asked whether it may reboot, and has followed the Node since. */
  readonly hasAsked?: boolean | undefined;
  /** When it did, on the monotonic clock. */
  readonly askedAt?: number | undefined;
}

export interface Answer {
  readonly report: HostReport;
  /** Monotonic. */
  readonly since: number;
}

export interface ObeyedPool {
  readonly work: Work;
  /** The node is claimed for that work. */
  readonly isClaimed: boolean;
  readonly isPaused: boolean;
  /** The value of the node's request for an update, if it is for this pool. */
  readonly request?: string | undefined;
  readonly isClaimedOnRequest?: boolean | undefined;
}

/** What this process has seen of the kubelet since the update's last step. Times are monotonic. */
export interface KubeletSigns {
  readonly since: number;
  /**
   * The first and the latest `renewTime` of its Lease. They are compared with each other, never
   * with a clock.
   */
  readonly first: string | undefined;
  readonly latest: string | undefined;
  /**
   * The health endpoint is probed only if there is no Lease. `since` is when it began to return
   * this result.
   */
  readonly health:
    | { readonly healthy: boolean; readonly detail: string; readonly since: number }
    | undefined;
}

/** The next action of an agent that obeys InPlacePools. */
export type PoolAction =
  /** Writes the journal, and then starts its command if that is new. */
  | { readonly do: 'save'; readonly journal: PoolJournal }
  /** The same for the start of work, which an installer must not interrupt. */
  | { readonly do: 'begin'; readonly journal: PoolJournal }
  | { readonly do: 'patch'; readonly body: object; readonly asksToReboot?: boolean }
  | { readonly do: 'ask'; readonly work: Work }
  /** Reads Node and pools consistently. */
  | { readonly do: 'confirm' }
  /** Ends the journal's command, which is overdue. */
  | { readonly do: 'stop' }
  | { readonly do: 'reboot' }
  | { readonly do: 'wait'; readonly milliseconds: number };

export const save = (journal: PoolJournal): PoolAction => ({ do: 'save', journal });

export const wait = (milliseconds: number): PoolAction => ({ do: 'wait', milliseconds });

/**
 * Between its first and its last step a run works without the API server, unless it has to ask
 * before it reboots.
 */
export const needsNode = ({ run, command }: PoolJournal, bootID: string): boolean =>
  command === undefined &&
  (run === undefined ||
    ['record', 'report'].includes(run.step) ||
    (run.step === 'reboot' && run.asksToReboot === true && run.bootID === bootID));

/** Before `apply` and before a reboot, a run reads the Node if it can. */
export const looksAtNode = ({ run, command }: PoolJournal, bootID: string): boolean =>
  command === undefined &&
  run?.bootID === bootID &&
  ['apply', 'resume', 'reboot'].includes(run.step);

/** The journal with a command that is about to start. */
export function withCommand(
  { journal, bootID, monotonicNow, now }: PoolFacts,
  name: 'prepare' | 'apply',
  work: Work,
): PoolJournal {
  const id = [name, work.environment['NODE_NAME'], bootID, now, monotonicNow].join('/');
  return { ...journal, command: { id, name, work, bootID, since: monotonicNow } };
}
