// Decides which failed machines of a pool are kept for inspection, within the limit of
// `autoPreserveFailedMachineMax`. `preserved.ts` reads what a single machine and its node ask for.
import { type Machine, marks } from '@gardener-inplace/api';
import type { Cause } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import type { Decision } from '../../objects/write.js';
import { formatTime } from '../../objects/time.js';
import { deletionOrder } from './deletion-order.js';
import { creationSortKey, isDeletedWithMachines } from './ownership.js';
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
  /** Machines that lose that annotation, because `autoPreserveFailedMachineMax` was lowered. */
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
    ({ isGoing, deployment }) => !isGoing && !isDeletedWithMachines(deployment.object),
  );
  const kept = living.filter(({ machine, node }) => isKept(machine, node, now));
  const keptAutomatically = kept.filter(({ machine }) => isAutoPreserved(machine));
  const eligible = living
    .filter(({ machine, node }) => mayBeAutoPreserved(machine, node))
    .sort(newestFirst);

  const starting: Member[] = [];
  const ending: Member[] = [];
  for (const { object, sets } of view.deployments) {
    const limit = Math.max(0, object.spec.autoPreserveFailedMachineMax ?? 0);
    for (const set of sets) {
      const keptInSet = indexByMachine(keptAutomatically.filter((member) => member.set === set));
      const unusedLimit = limit - keptInSet.size;
      if (unusedLimit >= 0) {
        starting.push(...eligible.filter((member) => member.set === set).slice(0, unusedLimit));
      } else {
        ending.push(...inDeletionOrder(keptInSet, now).slice(0, keptInSet.size - limit));
      }
    }
  }
  return { kept: new Set([...kept, ...starting]), starting, ending };
}

function newestFirst(a: Member, b: Member): number {
  return creationSortKey(a.machine) < creationSortKey(b.machine) ? 1 : -1;
}

function indexByMachine(members: readonly Member[]): ReadonlyMap<Machine, Member> {
  return new Map(members.map((member) => [member.machine, member]));
}

function inDeletionOrder(members: ReadonlyMap<Machine, Member>, now: string): readonly Member[] {
  return deletionOrder([...members.keys()], now).flatMap((machine) => members.get(machine) ?? []);
}

/** Plans the annotations that start and end the automatic preservation of machines. */
export function planPreservation(context: {
  readonly preservation: Preservation;
}): readonly Decision[] {
  const { starting, ending } = context.preservation;
  const whyStarted = 'the machine failed, and is preserved for inspection';
  const whyEnded = 'more machines are preserved than autoPreserveFailedMachineMax allows';
  return [
    ...starting.map((member) => planAnnotation(member, autoPreserved, whyStarted)),
    ...ending.map((member) => planAnnotation(member, null, whyEnded)),
  ];
}

/** A value of `null` removes the annotation. */
function planAnnotation({ machine }: Member, value: string | null, why: string): Decision {
  return {
    kind: 'judge',
    subject: `Machine/${nameOf(machine)}`,
    why,
    writes: [machinePatch(machine, { metadata: { annotations: { [marks.preserve]: value } } })],
  };
}

/** Explains that a failed machine is kept, and how to have it replaced. */
export function whyPreserved({ machine, node }: Member): Cause {
  const expiry = machine.status?.currentStatus?.preserveExpiryTime;
  const untilClause = expiry === undefined ? '' : ` until ${formatTime(expiry)}`;
  const kind = node === undefined ? 'Machine' : 'Node';
  return {
    code: 'PRESERVED',
    cause: `its machine failed and is preserved${untilClause}`,
    help: `repair it, or annotate the ${kind} with ${marks.preserve}=false to have it replaced`,
  };
}
