// Reads the pool record from the annotations of a pool's MachineDeployments. One deployment is the
// record's holder. When another becomes the holder, the pool briefly has more than one record.
import { type MachineDeployment, marks } from '@gardener-inplace/api';
import { parseJson } from '../../objects/helpers.js';
import { type PoolRecord, readPoolRecord, readUndamagedRecord } from '../../core/record/record.js';

interface PoolRecords {
  /** The pool's records, merged into one. */
  readonly record: PoolRecord | undefined;
  /** The first deployment whose record cannot be read in full. */
  readonly damaged: MachineDeployment | undefined;
}

/** Reads and merges the records of all deployments of a pool. */
export function readRecords(deployments: readonly MachineDeployment[]): PoolRecords {
  const holder = recordHolder(deployments);
  const formerRecords: PoolRecord[] = [];
  let currentRecord: PoolRecord | undefined;
  let damaged: MachineDeployment | undefined;

  for (const deployment of deployments) {
    const annotation = recordAnnotationOf(deployment);
    if (annotation === undefined) continue;

    const undamaged = readUndamagedRecord(parseJson(annotation));
    if (undamaged === undefined) damaged ??= deployment;

    // Of a damaged record, the parts that can be read still count.
    const record = undamaged ?? readRecord(deployment);
    if (deployment === holder) currentRecord = record;
    else if (record !== undefined) formerRecords.push(record);
  }
  return { record: mergeRecords(currentRecord, formerRecords), damaged };
}

/**
 * Returns a record with the slots of all records. A former holder's slots count until the current
 * holder has taken them over. If two records name the same node, the current holder's entry wins.
 */
function mergeRecords(
  current: PoolRecord | undefined,
  former: readonly PoolRecord[],
): PoolRecord | undefined {
  const base = current ?? former[0];
  if (base === undefined || former.length === 0) return base;

  const formerSlots = former.map(({ selected }) => selected);
  return { ...base, selected: Object.assign({}, ...formerSlots, current?.selected) };
}

/** Returns the merged records of a pool's deployments. */
export function poolRecordOf(deployments: readonly MachineDeployment[]): PoolRecord | undefined {
  return readRecords(deployments).record;
}

/**
 * Returns the names of the nodes in a pool's records. The pool's snapshot must include those nodes,
 * even if their machines have left the pool.
 */
export function recordedNodes(deployments: readonly MachineDeployment[]): readonly string[] {
  return Object.keys(poolRecordOf(deployments)?.selected ?? {});
}

/** Returns the record of one deployment, or undefined if it is missing or malformed. */
export function readRecord(deployment: MachineDeployment): PoolRecord | undefined {
  const annotation = recordAnnotationOf(deployment);
  return annotation === undefined ? undefined : readPoolRecord(parseJson(annotation));
}

export function recordAnnotationOf({ metadata }: MachineDeployment): string | undefined {
  return metadata?.annotations?.[marks.poolRecord];
}

/** Returns the deployment that holds the record: the first by name that is not being deleted. */
export function recordHolder(
  deployments: readonly MachineDeployment[],
): MachineDeployment | undefined {
  return deployments.toSorted((a, b) => (rankAsHolder(a) < rankAsHolder(b) ? -1 : 1))[0];
}

/** Ranks a terminating deployment last, so that it hands its record over before it is gone. */
function rankAsHolder(deployment: MachineDeployment): string {
  const { name = '', deletionTimestamp } = deployment.metadata ?? {};
  return `${deletionTimestamp === undefined ? 0 : 1} ${name}`;
}

/** Returns the deployments that still have a record, although another one is the holder now. */
export function formerHolders(
  deployments: readonly MachineDeployment[],
): readonly MachineDeployment[] {
  const holder = recordHolder(deployments);
  return deployments.filter(
    (deployment) => deployment !== holder && recordAnnotationOf(deployment) !== undefined,
  );
}
