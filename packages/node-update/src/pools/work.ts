import type { InPlacePool } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import { replaceVariables, scriptIndex, withOlderNames } from '@gardener-inplace/api/internal';
import type { HostReport } from '@gardener-inplace/node-state/agent';
import { checkPolicy, resolvePolicy } from '@gardener-inplace/rollout/policy';
import type { CommandRequest, CommandResult } from '../ports.js';

/**
 * What a pool asks of a host. A run keeps a copy, so it finishes even if the pool changes or
 * disappears.
 */
export interface Work {
  readonly revision: string;
  /** The pool's variables. */
  readonly environment: Readonly<Record<string, string>>;
  readonly upToDate: readonly string[];
  readonly prepare?: readonly string[] | undefined;
  readonly apply?: readonly string[] | undefined;
  readonly reboot: 'Never' | 'IfRequired' | 'Always';
  /** Milliseconds between two runs of `upToDate`. */
  readonly interval: number;
  /** Limit for one run of `prepare` or `apply`, in milliseconds. */
  readonly timeout: number;
}

/**
 * Raise it when `buildWork` starts to read another policy key, and give that key's row in rollout
 * the new level.
 */
export const agentLevel = 5;

export const poolOf = ({ revision }: Pick<Work, 'revision'>): string =>
  revision.split(':')[1] ?? '';

export const minute = 60_000;
export const hour = 60 * minute;

/** systemd gives a service no HOME, and a PATH that differs between distributions. */
const basics = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin',
  HOME: '/root',
};

export function buildWork(
  { metadata, spec }: InPlacePool,
  revision: string,
  nodeName: string,
): Work {
  const {
    target = '',
    kubernetesVersion = '',
    upToDate,
    prepare,
    apply,
    reboot = 'Never',
    interval = '',
    policy = {},
  } = spec;
  // The other keys may be newer than this agent. The controller judges them, and starts no node if
  // the policy is invalid.
  const checked = checkPolicy({
    updateTimeout: policy['updateTimeout'],
    updateTimeoutMilliseconds: policy['updateTimeoutMilliseconds'],
  });
  return {
    revision,
    environment: {
      TARGET: target,
      KUBERNETES_VERSION: kubernetesVersion,
      NODE_NAME: nodeName,
      POOL: metadata?.name ?? '',
    },
    upToDate,
    prepare,
    apply,
    reboot,
    interval: Math.min(Math.max(readDuration(interval) ?? 5 * minute, 10_000), 12 * hour),
    timeout: resolvePolicy(checked.ok ? checked.value : {}).updateTimeoutMilliseconds,
  };
}

export function buildCommandRequest(
  work: Work,
  name: 'upToDate' | 'prepare' | 'apply',
  attempt: string,
): CommandRequest {
  const { [name]: words = [], environment } = work;
  const script = scriptIndex(words);
  const [command = '', ...args] = words.map((word, at) =>
    at === 0 || at === script ? word : replaceVariables(word, (key) => environment[key]),
  );
  const deadlineMilliseconds = name === 'upToDate' ? 2 * minute : work.timeout;
  return {
    command,
    args,
    deadlineMilliseconds,
    attempt,
    environment: { ...basics, ...withOlderNames(environment) },
  };
}

/**
 * Only the exit codes 0 and 1 are valid check results. A missing program must not look like a host
 * that needs a reboot.
 */
export function buildHostReport(
  { revision }: Work,
  result: CommandResult,
  now: number,
): HostReport {
  const at = new Date(now).toISOString();
  if (result.exitCode === 0 || result.exitCode === 1) {
    return { revision, state: result.exitCode === 0 ? 'up-to-date' : 'outdated', at };
  }
  return { revision, state: 'error', at, detail: describeEnd('upToDate', result) };
}

/**
 * Says how a command has ended, for the Node. Its output stays on the host, because no filter
 * recognizes every secret.
 */
export const describeEnd = (name: string, { problem, exitCode }: CommandResult): string =>
  `${name}: ${problem?.replaceAll(/\s+/g, ' ').slice(0, 200) ?? `exit status ${exitCode}`}`;
