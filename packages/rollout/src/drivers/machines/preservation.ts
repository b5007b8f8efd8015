import { marks } from '@gardener-inplace/api';
import type { Cause } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import type { Decision } from '../../objects/write.js';
import { shownTime } from '../../objects/time.js';
import { deletionOrder } from './deletion-order.js';
import { isDeleted } from './ownership.js';
import { autoPreserved, isAutoPreserved, isKept, mayBeAutoPreserved } from './preserved.js';
import type { Member, PoolView } from './view.js';
import { machinePatch } from './writes.js';

/**
 * Which machines of a pool are kept for inspection. The provider's machine controller sets their
 * expiry and drains their nodes.
 */
export interface Preservation {
  /** Includes those in `starting`. */
  readonly kept: ReadonlySet<Member>;
  /** Failed machines that get the annotation `auto-preserved` next. */
  readonly starting: readonly Member[];
  /** Machines that lose it, because `autoPreserveFailedMachineMax` was lowered. */
  readonly ending: readonly Member[];
}

/**
 * Applies `autoPreserveFailedMachineMax` to each set: the newest failed machines are kept, and
 * those nearest to their expiry lose their preservation.
 *
 * @source machine-controller-manager, machineset.go
 */
export function decidePreservation(view: PoolView, now: string): Preservation {
  const living = view.members.filter(
    ({ isGoing, deployment }) => !isGoing && !isDeleted(deployment.object),
  );
  const kept = living.filter(({ machine, node }) => isKept(machine, node, now));
  const automatic = kept.filter(({ machine }) => isAutoPreserved(machine));
  const failed = living
    .filter(({ machine, node }) => mayBeAutoPreserved(machine, node))
    .sort(newestFirst);
  const starting: Member[] = [];
  const ending: Member[] = [];
  for (const { object, sets } of view.deployments) {
    for (const set of sets) {
      const ofSet = (members: readonly Member[]): readonly Member[] =>
        members.filter((member) => member.set === set);
      const marked = new Map(ofSet(automatic).map((member) => [member.machine, member]));
      const room = Math.max(0, object.spec.autoPreserveFailedMachineMax ?? 0) - marked.size;
      if (room >= 0) {
        starting.push(...ofSet(failed).slice(0, room));
      } else {
        ending.push(
          ...deletionOrder([...marked.keys()], now)
            .slice(0, -room)
            .map((machine) => marked.get(machine)!),
        );
      }
    }
  }
  return { kept: new Set([...kept, ...starting]), starting, ending };
}

const creationSortKey = ({ machine }: Member): string =>
  `${machine.metadata?.creationTimestamp ?? ''}/${nameOf(machine)}`;
const newestFirst = (a: Member, b: Member): number =>
  creationSortKey(a) < creationSortKey(b) ? 1 : -1;

export function planPreservation({
  preservation,
}: {
  readonly preservation: Preservation;
}): readonly Decision[] {
  const annotate = ({ machine }: Member, value: string | null, why: string): Decision => ({
    kind: 'judge',
    subject: `Machine/${nameOf(machine)}`,
    why,
    writes: [machinePatch(machine, { metadata: { annotations: { [marks.preserve]: value } } })],
  });
  return [
    ...preservation.starting.map((member) =>
      annotate(member, autoPreserved, 'the machine failed, and is preserved for inspection'),
    ),
    ...preservation.ending.map((member) =>
      annotate(
        member,
        null,
        'more machines are preserved than autoPreserveFailedMachineMax allows',
      ),
    ),
  ];
}

/** What `explain` says about a failed machine that is kept. */
export function whyPreserved({ machine, node }: Member): Cause {
  const until = machine.status?.currentStatus?.preserveExpiryTime;
  const object = node === undefined ? 'Machine' : 'Node';
  return {
    code: 'PRESERVED',
    cause: `its machine failed and is preserved${until === undefined ? '' : ` until ${shownTime(until)}`}`,
    help: `repair it, or annotate the ${object} with ${marks.preserve}=false to have it replaced`,
  };
}
