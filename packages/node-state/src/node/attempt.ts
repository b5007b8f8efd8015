import { isRecord, requireOptions, toPlain } from '@gardener-inplace/api';
import { parseJson } from '@gardener-inplace/api/helpers';

/**
 * One run of the agent, with its target and boot ID. A success counts only for that target.
 *
 * @source architecture, invariant 4
 */
export interface Attempt {
  /** Template hash that was claimed when the run began; absent if the orchestrator claims none. */
  readonly target?: string;
  /** Checksum of the OperatingSystemConfig that the run applied. */
  readonly checksum?: string;
  /** Boot in which the run began. */
  readonly bootID: string;
  /** RFC 3339. */
  readonly started: string;
  /** RFC 3339. Absent until the run ends. */
  readonly ended?: string;
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';

/** Parses an attempt annotation. Undefined if it is absent or malformed. */
export function parseAttempt(annotation: string | undefined): Attempt | undefined {
  const value = parseJson(annotation);
  if (!isRecord(value)) return undefined;
  const { target, checksum, bootID, started, ended } = value;
  if (!isText(bootID) || !isText(started)) return undefined;
  const attempt: { -readonly [Key in keyof Attempt]?: Attempt[Key] } = {};
  if (isText(target)) attempt.target = target;
  if (isText(checksum)) attempt.checksum = checksum;
  return Object.assign(attempt, isText(ended) ? { bootID, started, ended } : { bootID, started });
}

/** Writes an attempt annotation; keys in a fixed order. */
export function formatAttempt(attempt: Attempt): string {
  requireOptions('An attempt', attempt, ['started'], ['bootID']);
  const { target, checksum, bootID, started, ended } = toPlain<Attempt>(attempt);
  return JSON.stringify({ target, checksum, bootID, started, ended });
}
