import { isKubeError } from '@gardener-inplace/kube-runtime';
import { brandError } from '@gardener-inplace/kube-runtime/internal';
import type { UnitState } from '../ports.js';

type ProblemCode =
  /**
   * A systemd job failed, or a unit is in the wrong state or keeps crashing. Fix: Run
   * `journalctl -u UNIT` on the node.
   */
  | 'UNIT_FAILED'
  /**
   * A unit is still starting or stopping after five seconds. Fix: Wait, or run `journalctl -u UNIT`
   * on the node.
   */
  | 'UNIT_STARTING'
  /**
   * The kubelet or containerd failed two health probes in a row. Fix: Run `journalctl -u UNIT` on
   * the node.
   */
  | 'UNIT_UNHEALTHY'
  /**
   * An image could not be pulled, or lacks the file that the agent needs. Fix: Check the image and
   * the node's access to the registry.
   */
  | 'IMAGE_PULL_FAILED'
  /**
   * `osStageCommand` could not download the operating system. Fix: Read
   * `/var/lib/gardener-inplace-node-agent/os-update.log` on the node.
   */
  | 'OS_STAGING_FAILED'
  /**
   * A write failed for lack of space, or the disk with the agent's journal is full. Fix: Free space
   * or inodes.
   */
  | 'DISK_FULL'
  /**
   * A file system that the agent writes to is read-only. Fix: Check the disk, then remount it
   * read-write.
   */
  | 'DISK_READ_ONLY'
  /**
   * The journal, the agent's progress file, is damaged or has a newer format. The agent rebuilds a
   * damaged journal after a minute. Fix: For a newer format, upgrade the agent or move the file
   * away.
   */
  | 'JOURNAL_UNREADABLE'
  /**
   * The Secret with the config, a file or a token does not exist, is not named, or lacks its key.
   * Fix: Create the Secret in `kube-system`, or correct its name.
   */
  | 'SECRET_MISSING'
  /** The agent lacks an RBAC permission. Fix: Add the permission to the agent's role. */
  | 'ACCESS_MISSING'
  /**
   * A watch fails, so the agent polls instead. Fix: Check the agent's role, the API server and any
   * proxy in front of it.
   */
  | 'WATCH_REFUSED'
  /**
   * Gardener's config file on the node cannot be read. Fix: Restore the file from the pool's
   * OperatingSystemConfig.
   */
  | 'CONFIG_INVALID'
  /**
   * The agent's certificate is about to expire, and its renewal was not signed. Fix: Run
   * `kubectl certificate approve`.
   */
  | 'CERTIFICATE_NOT_RENEWED'
  /**
   * The API server rejects the agent, for example after weeks offline. The agent got no new
   * certificate with the bootstrap token or the kubelet's certificate. Fix: Approve the agent's
   * request, or supply a new bootstrap token or kubeconfig.
   */
  | 'CERTIFICATE_EXPIRED'
  /**
   * The agent cannot safely change containerd's configuration, so it leaves the file alone and does
   * not apply the config. Fix: Correct the file that the message names.
   */
  | 'CONTAINERD_CONFIG_INVALID'
  /**
   * A registry mirror does not answer. Fix: Start the mirror, or remove it from
   * `spec.criConfig.containerd.registries`.
   */
  | 'MIRROR_UNREACHABLE'
  /**
   * systemd refuses to reboot the host. Fix: Run `systemd-inhibit --list` on the node, and end what
   * blocks the reboot.
   */
  | 'REBOOT_REFUSED'
  /**
   * A control plane node has waited five minutes for the controller's permission to reboot. Fix:
   * Start or upgrade the controller. Or make sure that etcd can spare the node, and remove the
   * annotation `inplace.gardener.cloud/reboot`.
   */
  | 'REBOOT_UNANSWERED'
  /**
   * Several InPlacePools name different Kubernetes versions for the node, so the agent follows none
   * of them. Fix: Change the versions or selectors of the pools.
   */
  | 'SEVERAL_POOLS'
  /** The agent cannot read an InPlacePool. Fix: Correct the pool, or upgrade the agent. */
  | 'POOL_UNREADABLE'
  /**
   * The node runs the control plane of a self-hosted Shoot, so the agent applies nothing. Fix: Run
   * `uninstall`, which restores gardener-node-agent.
   */
  | 'SELF_HOSTED_CONTROL_PLANE'
  /** Any other error. Fix: Read the agent's log on the node. */
  | 'AGENT_ERROR';

/**
 * Something that is wrong on the node. Everyone who can read the Node sees it, so it never holds
 * the content of a file or Secret.
 */
export interface Problem {
  readonly code: ProblemCode;
  /** The unit, image, file or object concerned. */
  readonly place: string;
  readonly detail: string;
  readonly help: string;
}

/** An error that knows how it is shown on the Node. Its message is the problem's `detail`. */
export class ProblemError extends Error {
  static {
    brandError(this, 'ProblemError');
  }

  readonly problem: Problem;

  constructor(problem: Problem, options?: ErrorOptions) {
    super(problem.detail, options);
    this.problem = problem;
  }
}

export const messageOf = (error: unknown): string => fieldOf(error, 'message') ?? String(error);

type UnitCode = 'UNIT_FAILED' | 'UNIT_STARTING' | 'UNIT_UNHEALTHY';

export const unitProblem = (code: UnitCode, unit: string, detail: string): ProblemError =>
  new ProblemError({
    code,
    place: unit,
    detail,
    help: `${code === 'UNIT_STARTING' ? 'wait, or ' : ''}run "journalctl -u ${unit}" on the node`,
  });

/** The wait for a job has ended, but systemd is still working on it. */
export class UnitBusy extends ProblemError {
  static {
    brandError(this, 'UnitBusy');
  }

  readonly state: UnitState;

  constructor(state: UnitState, verb = 'restart') {
    super(
      unitProblem(
        'UNIT_STARTING',
        state.unit,
        `${state.unit} is still ${verb === 'stop' ? 'stopping' : 'starting'}`,
      ).problem,
    );
    this.state = state;
  }
}

export const missingSecret = (name: string, detail: string): ProblemError =>
  new ProblemError({
    code: 'SECRET_MISSING',
    place: `Secret ${name}`,
    detail,
    help: 'create it in kube-system, or correct its name',
  });

/**
 * Classifies an error by its innermost known cause. An API server that is unavailable is not a
 * problem of the node.
 */
export function classifyError(error: unknown, source: string): Problem | undefined {
  const causes = listCauses(error);
  const known = causes.map(knownProblem).findLast((problem) => problem !== undefined);
  if (known !== undefined || causes.some(isApiUnavailable)) return known;
  return {
    code: 'AGENT_ERROR',
    place: source,
    detail: messageOf(error),
    help: "see the agent's log on the node",
  };
}

export const isApiUnavailable = (error: unknown): boolean =>
  isKubeError(error) && ([0, 401, 429].includes(error.code) || error.code >= 500);

export const isForbidden = (error: unknown): boolean => isKubeError(error) && error.code === 403;

export function diskProblem(error: unknown): Problem | undefined {
  const code = fieldOf(error, 'code');
  const facts = { place: fieldOf(error, 'path') ?? 'disk', detail: messageOf(error) };
  if (code === 'ENOSPC' || code === 'EDQUOT') {
    return { code: 'DISK_FULL', ...facts, help: 'free space or inodes on this file system' };
  }
  if (code === 'EROFS') {
    return { code: 'DISK_READ_ONLY', ...facts, help: 'check the disk, then remount it read-write' };
  }
  return undefined;
}

function knownProblem(error: unknown): Problem | undefined {
  if (error instanceof ProblemError) return error.problem;
  if (!isForbidden(error)) return diskProblem(error);
  const help = "add this permission to the agent's role";
  return { code: 'ACCESS_MISSING', place: 'API server', detail: messageOf(error), help };
}

function listCauses(error: unknown, depth = 5): readonly unknown[] {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause === undefined || depth === 0 ? [error] : [error, ...listCauses(cause, depth - 1)];
}

function fieldOf(error: unknown, name: string): string | undefined {
  const value: unknown =
    typeof error === 'object' && error !== null ? Reflect.get(error, name) : undefined;
  return typeof value === 'string' ? value : undefined;
}
