import { isRecord, requireOptions, toPlain } from '@gardener-inplace/api';
import { parseJson } from '../objects/helpers.js';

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

const text = (value: unknown): string | undefined => (typeof value === 'string' && value !== '' ? value : undefined);

/** Parses an attempt annotation. Undefined if it is absent or malformed. */
export function parseAttempt(annotation: string | undefined): Attempt | undefined {
  const value = parseJson(annotation);
  if (!isRecord(value)) return undefined;
  const { target, checksum, bootID, started, ended } = value;
  const boot = text(bootID);
  const begun = text(started);
  if (boot === undefined || begun === undefined) return undefined;
  return {
    ...(text(target) === undefined ? {} : { target: text(target)! }),
    ...(text(checksum) === undefined ? {} : { checksum: text(checksum)! }),
    bootID: boot,
    started: begun,
    ...(text(ended) === undefined ? {} : { ended: text(ended)! }),
  };
}

/** Writes an attempt annotation; keys in a fixed order. */
export function formatAttempt(attempt: Attempt): string {
  requireOptions('An attempt', attempt, ['started'], ['bootID']);
  const { target, checksum, bootID, started, ended } = toPlain<Attempt>(attempt);
  return JSON.stringify({ target, checksum, bootID, started, ended });
}
