// The description of a pool that is stored as JSON in the pool's Lease, and the check of a stored
// description. nodes-lease.ts writes and reads it. "The program" is the one that calls `planNodes`.
import { isMoment, isRecord } from '@gardener-inplace/api/internal';
import type { Gate } from '../core/gate.js';
import { isSetAsideEntry, isTarget } from '../drivers/nodes/input.js';
import type { NodesSnapshot } from '../drivers/nodes/types.js';
import { parseJson } from '../objects/helpers.js';

export type GateRefusal = NonNullable<ReturnType<Gate>>;

/** A refusal of the program's gates, with the names of all nodes that got it. */
export type StoredRefusal = GateRefusal & { readonly nodes: readonly string[] };

/** The stored description of a pool. Later versions only add fields. */
export interface PoolDescription {
  /** A node with all of these labels belongs to the pool. */
  readonly labels: Readonly<Record<string, string>>;
  readonly target: string;
  /** Whether the program passes the Lease's annotations as `steering`. */
  readonly isSteered?: boolean | undefined;
  readonly isManual?: boolean | undefined;

  // The remaining fields are left out if the description would not fit beside the record.

  readonly policy?: object | undefined;
  readonly setAside?: NodesSnapshot['setAside'];
  /**
   * If the program has the option `isUpdated`: a hash of the names of the pool's nodes. It tells a
   * reader whether `outdated` is still about the same nodes.
   */
  readonly asked?: number | undefined;
  /** The nodes that `isUpdated` calls outdated, although their marks look updated. */
  readonly outdated?: readonly string[] | undefined;
  readonly refusals?: readonly StoredRefusal[] | undefined;
}

/** Returns undefined if nothing is stored, or if the stored string is damaged. */
export function parseDescription(stored: string | undefined): PoolDescription | undefined {
  const value = parseJson(stored ?? '');
  return isDescription(value) ? value : undefined;
}

function isDescription(value: unknown): value is PoolDescription {
  if (!isRecord(value)) return false;

  const { labels, target, setAside = {}, outdated = [], refusals = [] } = value;
  return (
    isMapOf(setAside, isSetAside) &&
    isListOf(outdated, isString) &&
    isListOf(refusals, isRefusal) &&
    isMapOf(labels, isString) &&
    Object.keys(labels).length > 0 &&
    isTarget(target)
  );
}

function isSetAside(value: unknown): boolean {
  return isSetAsideEntry(value) && isString(value['reason'] ?? '');
}

function isRefusal(value: unknown): boolean {
  if (!isRecord(value)) return false;

  const { code, cause, help = '', until, nodes } = value;
  const isUntilValid = until === undefined || (isString(until) && isMoment(until));
  return [code, cause, help].every(isString) && isListOf(nodes, isString) && isUntilValid;
}

const isString = (value: unknown): value is string => typeof value === 'string';

const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem);

const isMapOf = (value: unknown, isEntry: (entry: unknown) => boolean): value is object =>
  isRecord(value) && Object.values(value).every(isEntry);
