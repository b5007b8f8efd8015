import { type MachineDeployment, marks } from '@gardener-inplace/api';
import { nameOf, parseJson } from '../../objects/helpers.js';
import { recordUnreadable } from '../../objects/reasons.js';
import { type PoolRecord, recordOf, wholeRecordOf } from '../../rollout/record/record.js';
import type { PoolSnapshot } from './snapshot.js';

/** The deployment that holds the pool's record: the first by name that is not being deleted. */
export const recordHolder = (deployments: readonly MachineDeployment[]): MachineDeployment | undefined =>
  deployments.toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1))[0];

/** A deployment that is being deleted hands the record over while it can still be read. */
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
 * The slots of all records of a pool. A former holder's record counts until it is taken over. If two name the same node, the current
 * holder's entry wins.
 */
export function poolRecordOf(deployments: readonly MachineDeployment[]): PoolRecord | undefined {
  const holder = recordHolder(deployments);
  const former = formerHolders(deployments).flatMap((deployment) => readRecord(deployment) ?? []);
  const own = holder === undefined ? undefined : readRecord(holder);
  const [first] = own === undefined ? former : [own, ...former];
  if (first === undefined) return undefined;
  return { ...first, selected: Object.assign({}, ...former.map(({ selected }) => selected), own?.selected) };
}

/** Deployments that still have a record although another one is the holder now. */
export function formerHolders(deployments: readonly MachineDeployment[]): readonly MachineDeployment[] {
  const holder = recordHolder(deployments);
  return deployments.filter((each) => each !== holder && each.metadata?.annotations?.[marks.poolRecord] !== undefined);
}

/** The nodes in the records of a pool. They belong into its snapshot even if their machine has left the pool. */
export const recordedNodes = (deployments: readonly MachineDeployment[]): readonly string[] =>
  Object.keys(poolRecordOf(deployments)?.selected ?? {});

/** Why no node starts if a record is there but cannot be read whole. machine-controller-manager reads none. */
export function unreadableRecord({ deployments, leader }: PoolSnapshot) {
  const isDamaged = (text: string | undefined): boolean => text !== undefined && wholeRecordOf(parseJson(text)) === undefined;
  const found = deployments.find(
    ({ metadata }) => leader !== 'machine-controller-manager' && isDamaged(metadata?.annotations?.[marks.poolRecord]),
  );
  return found && recordUnreadable(`the annotation ${marks.poolRecord} of MachineDeployment ${nameOf(found)}`);
}
