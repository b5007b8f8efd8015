import { type Machine, marks, type Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import type { Decision } from '../../objects/write.js';
import { deletionOrder } from './deletion-order.js';
import { isDeleted } from './ownership.js';
import type { Member, PoolView } from './view.js';
import { machinePatch } from './writes.js';

/** Whether a machine is kept for a person to look at: nothing deletes it before the time is up. @source machine-controller-manager, machine_util.go */
export const isPreserved = (machine: Machine, now: string): boolean => preservedUntil(machine, now) !== undefined;

/** Until when it is kept, in milliseconds; undefined where it is not. */
export const preservedUntil = (machine: Machine, now: string): number | undefined => {
  const until = machine.status?.currentStatus?.preserveExpiryTime;
  const moment = until === undefined ? Number.NaN : Date.parse(until);
  return moment > Date.parse(now) ? moment : undefined;
};

export const autoPreserved = 'auto-preserved';
const requests: readonly string[] = ['now', 'when-failed', autoPreserved];
/** The provider's copy of the node's annotation. It shows that the annotation was removed from the node. */
const lastNodeRequest = 'node.machine.sapcloud.io/last-applied-node-preserve-value';

const requestOn = (object: Machine | Node | undefined): string => object?.metadata?.annotations?.[marks.preserve] ?? '';

/** The node's annotation overrides the machine's, even once it has been removed. */
const isDecidedByNode = (machine: Machine, node: Node | undefined): boolean =>
  node !== undefined && (requestOn(node) !== '' || Boolean(machine.metadata?.annotations?.[lastNodeRequest]));

/**
 * Whether a machine must not be deleted for having failed, and goes last in a scale-down. The provider sets the expiry only some time
 * after the failure; until then the annotation counts. An expiry that cannot be read has not passed.
 *
 * @source machine-controller-manager, shouldFailedMachineBeTerminated
 */
export function isKept(machine: Machine, node: Node | undefined, now: string): boolean {
  const { phase, preserveExpiryTime } = machine.status?.currentStatus ?? {};
  if (preserveExpiryTime !== undefined) return !(Date.parse(preserveExpiryTime) <= Date.parse(now));
  const request = requestOn(isDecidedByNode(machine, node) ? node : machine);
  return request === 'now' || (phase === 'Failed' && requests.includes(request));
}

export const isAutoPreserved = (machine: Machine): boolean => requestOn(machine) === autoPreserved;

/** Whether a machine has failed, and neither it nor its node says anything about preservation. */
export const mayBeAutoPreserved = (machine: Machine, node: Node | undefined): boolean =>
  machine.status?.currentStatus?.phase === 'Failed' &&
  machine.status.currentStatus.preserveExpiryTime === undefined &&
  !isDecidedByNode(machine, node) &&
  ![...requests, 'false'].includes(requestOn(machine));

/**
 * Whether machine-controller-manager marked the machine as just moved. Until the mark is gone the machine belongs to no surplus: its
 * set may not count it yet.
 *
 * @source machine-controller-manager, machineset.go
 */
export const isJustMoved = ({ metadata }: Machine): boolean => metadata?.labels?.[marks.updateResult] === 'successful';

/** Which machines of a pool are kept for inspection. The provider's machine controller sets their expiry and drains their nodes. */
export interface Preservation {
  /** Includes those in `starting`. */
  readonly kept: ReadonlySet<Member>;
  /** Failed machines that get the annotation `auto-preserved` next. */
  readonly starting: readonly Member[];
  /** Machines that lose it, because `autoPreserveFailedMachineMax` was lowered. */
  readonly ending: readonly Member[];
}

/**
 * Applies `autoPreserveFailedMachineMax` to each set: the newest failed machines are kept, and those nearest to their expiry are given up.
 *
 * @source machine-controller-manager, machineset.go
 */
export function preservationOf(view: PoolView, now: string): Preservation {
  const living = view.members.filter(({ isGoing, deployment }) => !isGoing && !isDeleted(deployment.object));
  const kept = living.filter(({ machine, node }) => isKept(machine, node, now));
  const automatic = kept.filter(({ machine }) => isAutoPreserved(machine));
  const failed = living.filter(({ machine, node }) => mayBeAutoPreserved(machine, node)).sort(newestFirst);
  const starting: Member[] = [];
  const ending: Member[] = [];
  for (const { object, sets } of view.deployments)
    for (const set of sets) {
      const ofSet = (members: readonly Member[]): readonly Member[] => members.filter((member) => member.set === set);
      const marked = new Map(ofSet(automatic).map((member) => [member.machine, member]));
      const room = Math.max(0, object.spec.autoPreserveFailedMachineMax ?? 0) - marked.size;
      if (room >= 0) starting.push(...ofSet(failed).slice(0, room));
      else
        ending.push(
          ...deletionOrder([...marked.keys()], now)
            .slice(0, -room)
            .map((machine) => marked.get(machine)!),
        );
    }
  return { kept: new Set([...kept, ...starting]), starting, ending };
}

const ageOf = ({ machine }: Member): string => `${machine.metadata?.creationTimestamp ?? ''}/${nameOf(machine)}`;
const newestFirst = (a: Member, b: Member): number => (ageOf(a) < ageOf(b) ? 1 : -1);

export function planPreservation({ preservation }: { readonly preservation: Preservation }): readonly Decision[] {
  const annotate = ({ machine }: Member, value: string | null, why: string): Decision => ({
    kind: 'judge',
    subject: `Machine/${nameOf(machine)}`,
    why,
    writes: [machinePatch(machine, { metadata: { annotations: { [marks.preserve]: value } } })],
  });
  return [
    ...preservation.starting.map((member) => annotate(member, autoPreserved, 'the machine failed, and is preserved for inspection')),
    ...preservation.ending.map((member) => annotate(member, null, 'more machines are preserved than autoPreserveFailedMachineMax allows')),
  ];
}

/** What `explain` says about a failed machine that is kept. */
export function whyPreserved({ machine, node }: Member): string {
  const until = machine.status?.currentStatus?.preserveExpiryTime;
  const object = node === undefined ? 'Machine' : 'Node';
  return `its machine failed and is preserved${until === undefined ? '' : ` until ${until}`}; repair it, or annotate the ${object} with ${marks.preserve}=false to have it replaced`;
}
