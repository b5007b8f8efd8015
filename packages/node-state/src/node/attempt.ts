// The annotation in which a node agent records its attempt to update the node.
import { toPlain } from '@gardener-inplace/api';
import { isRecord, parseJson, requireOptions } from '@gardener-inplace/api/internal';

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
  /** When the run began, in RFC 3339. */
  readonly started: string;
  /** When the run ended, in RFC 3339. Absent until then. */
  readonly ended?: string;
}

/** Parses an attempt annotation. Returns undefined if it is absent or malformed. */
export function parseAttempt(annotation: string | undefined): Attempt | undefined {
  const value = parseJson(annotation);
  if (!isRecord(value)) return undefined;

  const { target, checksum, bootID, started, ended } = value;
  if (!isNonEmptyString(bootID) || !isNonEmptyString(started)) return undefined;

  // Every plan parses the attempt of every node, so the result is built without spreads.
  const attempt: { -readonly [Key in keyof Attempt]?: Attempt[Key] } = {};
  if (isNonEmptyString(target)) attempt.target = target;
  if (isNonEmptyString(checksum)) attempt.checksum = checksum;
  return Object.assign(
    attempt,
    isNonEmptyString(ended) ? { bootID, started, ended } : { bootID, started },
  );
}

/** Formats an attempt annotation as JSON, with its keys in a fixed order. */
export function formatAttempt(attempt: Attempt): string {
  requireOptions('An attempt', attempt, ['started'], ['bootID']);
  const { target, checksum, bootID, started, ended } = toPlain<Attempt>(attempt);
  return JSON.stringify({ target, checksum, bootID, started, ended });
}

const isNonEmptyString = (value: unknown): value is string =>
  typeof value === 'string' && value !== '';
