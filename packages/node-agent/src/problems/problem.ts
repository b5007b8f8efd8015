import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { UnitState } from '../ports.js';

type ProblemCode =
  | 'UNIT_FAILED'
  | 'UNIT_STARTING'
  | 'UNIT_UNHEALTHY'
  | 'IMAGE_PULL_FAILED'
  | 'OS_STAGING_FAILED'
  | 'DISK_FULL'
  | 'DISK_READ_ONLY'
  | 'JOURNAL_UNREADABLE'
  | 'SECRET_MISSING'
  | 'ACCESS_MISSING'
  | 'WATCH_REFUSED'
  | 'CONFIG_INVALID'
  | 'CERTIFICATE_NOT_RENEWED'
  | 'CERTIFICATE_EXPIRED'
  | 'CONTAINERD_CONFIG_INVALID'
  | 'MIRROR_UNREACHABLE'
  | 'REBOOT_REFUSED'
  | 'REBOOT_UNANSWERED'
  | 'SEVERAL_POOLS'
  | 'POOL_UNREADABLE'
  | 'AGENT_ERROR';

/** Something that is wrong on the node. Everyone who can read the Node sees it, so it never holds the content of a file or Secret. */
export interface Problem {
  readonly code: ProblemCode;
  /** The unit, image, file or object concerned. */
  readonly place: string;
  readonly detail: string;
  readonly help: string;
}

/** An error that knows how it is shown on the Node. Its message is the problem's `detail`. */
export class ProblemError extends Error {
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
  readonly state: UnitState;

  constructor(state: UnitState, verb = 'restart') {
    super(unitProblem('UNIT_STARTING', state.unit, `${state.unit} is still ${verb === 'stop' ? 'stopping' : 'starting'}`).problem);
    this.state = state;
  }
}

export const missingSecret = (name: string, detail: string): ProblemError =>
  new ProblemError({ code: 'SECRET_MISSING', place: `Secret ${name}`, detail, help: 'create it in kube-system, or correct its name' });

/** Classifies an error by its innermost known cause. An API server that is unavailable is not a problem of the node. */
export function problemOf(error: unknown, source: string): Problem | undefined {
  const causes = causesOf(error);
  const known = causes.map(knownProblem).findLast((problem) => problem !== undefined);
  if (known !== undefined || causes.some(isApiUnavailable)) return known;
  return { code: 'AGENT_ERROR', place: source, detail: messageOf(error), help: "see the agent's log on the node" };
}

export const isApiUnavailable = (error: unknown): boolean =>
  isKubeError(error) && ([0, 401, 429].includes(error.code) || error.code >= 500);

export const isForbidden = (error: unknown): boolean => isKubeError(error) && error.code === 403;

export function diskProblem(error: unknown): Problem | undefined {
  const code = fieldOf(error, 'code');
  const facts = { place: fieldOf(error, 'path') ?? 'disk', detail: messageOf(error) };
  if (code === 'ENOSPC' || code === 'EDQUOT') return { code: 'DISK_FULL', ...facts, help: 'free space or inodes on this file system' };
  if (code === 'EROFS') return { code: 'DISK_READ_ONLY', ...facts, help: 'check the disk, then remount it read-write' };
  return undefined;
}

function knownProblem(error: unknown): Problem | undefined {
  if (error instanceof ProblemError) return error.problem;
  if (!isForbidden(error)) return diskProblem(error);
  const help = "add this right to the agent's role";
  return { code: 'ACCESS_MISSING', place: 'API server', detail: messageOf(error), help };
}

function causesOf(error: unknown, depth = 5): readonly unknown[] {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause === undefined || depth === 0 ? [error] : [error, ...causesOf(cause, depth - 1)];
}

function fieldOf(error: unknown, name: string): string | undefined {
  const value: unknown = typeof error === 'object' && error !== null ? Reflect.get(error, name) : undefined;
  return typeof value === 'string' ? value : undefined;
}
