import { type MachineDeployment, marks } from '@gardener-inplace/api';
import { parseJson } from '../../objects/helpers.js';
import { type PoolRecord, recordOf } from '../../rollout/record.js';

/** The deployment that holds the pool's record: the one whose name sorts first of those that stay. */
export const recordHolder = (deployments: readonly MachineDeployment[]): MachineDeployment | undefined =>
  deployments.toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1))[0];

/** One that is being deleted hands the record over while it is still there to be read. */
function rankOf(deployment: MachineDeployment): string {
  const { name = '', deletionTimestamp } = deployment.metadata ?? {};
  return `${deletionTimestamp === undefined ? 0 : 1} ${name}`;
}

/** Undefined if the record is missing or malformed. */
export const readRecord = ({ metadata }: MachineDeployment): PoolRecord | undefined => {
  const text = metadata?.annotations?.[marks.poolRecord];
  return text === undefined ? undefined : recordOf(parseJson(text));
};

/**
 * What the records of a pool grant together. One that an earlier holder left behind counts until it is taken over; where two name the
 * same node the holder's word does.
 */
export function poolRecordOf(deployments: readonly MachineDeployment[]): PoolRecord | undefined {
  const holder = recordHolder(deployments);
  const former = formerHolders(deployments).flatMap((deployment) => readRecord(deployment) ?? []);
  const own = holder === undefined ? undefined : readRecord(holder);
  const [first] = own === undefined ? former : [own, ...former];
  if (first === undefined) return undefined;
  return { ...first, selected: Object.assign({}, ...former.map(({ selected }) => selected), own?.selected) };
}

/** Deployments that carry a record although another one holds it by now. */
export function formerHolders(deployments: readonly MachineDeployment[]): readonly MachineDeployment[] {
  const holder = recordHolder(deployments);
  return deployments.filter((each) => each !== holder && each.metadata?.annotations?.[marks.poolRecord] !== undefined);
}

/** Names of the nodes that the records of a pool name: whoever reads a pool reads them too, although their machine may have left it. */
export const recordedNodes = (deployments: readonly MachineDeployment[]): readonly string[] =>
  Object.keys(poolRecordOf(deployments)?.selected ?? {});
