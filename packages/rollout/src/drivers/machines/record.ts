import { type MachineDeployment, marks } from '@gardener-inplace/api';
import { parseJson } from '../../objects/helpers.js';
import { type PoolRecord, readPoolRecord, readUndamagedRecord } from '../../core/record/record.js';

/** The deployment that holds the pool's record: the first by name that is not being deleted. */
export const recordHolder = (
  deployments: readonly MachineDeployment[],
): MachineDeployment | undefined =>
  deployments.toSorted((a, b) => (rankAsHolder(a) < rankAsHolder(b) ? -1 : 1))[0];

/** A deployment that is being deleted hands the record over while it can still be read. */
function rankAsHolder(deployment: MachineDeployment): string {
  const { name = '', deletionTimestamp } = deployment.metadata ?? {};
  return `${deletionTimestamp === undefined ? 0 : 1} ${name}`;
}

/** Undefined if the record is missing or malformed. */
export const readRecord = ({ metadata }: MachineDeployment): PoolRecord | undefined => {
  const text = metadata?.annotations?.[marks.poolRecord];
  return text === undefined ? undefined : readPoolRecord(parseJson(text));
};

/**
 * The slots of all records of a pool. A former holder's record counts until it is taken over. If
 * two name the same node, the current holder's entry wins.
 */
export const poolRecordOf = (deployments: readonly MachineDeployment[]): PoolRecord | undefined =>
  readRecords(deployments).record;

/** The result of `poolRecordOf`, and the first deployment whose record cannot be read whole. */
export function readRecords(deployments: readonly MachineDeployment[]) {
  const holder = recordHolder(deployments);
  const former: PoolRecord[] = [];
  let own: PoolRecord | undefined;
  let damaged: MachineDeployment | undefined;
  for (const deployment of deployments) {
    const text = deployment.metadata?.annotations?.[marks.poolRecord];
    if (text === undefined) continue;
    const whole = readUndamagedRecord(parseJson(text));
    if (whole === undefined) damaged ??= deployment;
    const readable = whole ?? readRecord(deployment);
    if (deployment === holder) own = readable;
    else if (readable !== undefined) former.push(readable);
  }
  const first = own ?? former[0];
  if (first === undefined || former.length === 0) return { record: first, damaged };
  const record: PoolRecord = {
    ...first,
    selected: Object.assign({}, ...former.map(({ selected }) => selected), own?.selected),
  };
  return { record, damaged };
}

/** Deployments that still have a record although another one is the holder now. */
export function formerHolders(
  deployments: readonly MachineDeployment[],
): readonly MachineDeployment[] {
  const holder = recordHolder(deployments);
  return deployments.filter(
    (each) => each !== holder && each.metadata?.annotations?.[marks.poolRecord] !== undefined,
  );
}

/**
 * The nodes in the records of a pool. They belong into its snapshot even if their machine has left
 * the pool.
 */
export const recordedNodes = (deployments: readonly MachineDeployment[]): readonly string[] =>
  Object.keys(poolRecordOf(deployments)?.selected ?? {});
