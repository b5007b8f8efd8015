import { marks, type Node } from '@gardener-inplace/api';
import { systemClock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { Conductors } from './conductors.js';
import {
  isUnavailable,
  isSelected,
  isTainted,
  isWaiting,
  labelOf,
  nameOf,
  type Observer,
  reasonOf,
} from './observer.js';

export interface Kills {
  /** The moments at which the conductors have not been killed yet. */
  missed(): readonly string[];
  readonly ended: Promise<void>;
}

/** Kills both conductors once at each of eleven moments. */
export function killAtMoments(
  conductors: Conductors,
  observer: Observer,
  isWindowClosed: () => boolean,
  signal: AbortSignal,
): Kills {
  const some = (holds: (node: Node) => boolean) => () => observer.nodes().some(holds);
  const hasSlot = (node: Node): boolean =>
    observer.record()?.slots.some((slot) => slot.node === nameOf(node)) === true;
  const moments = new Map([
    [
      'a slot is stored but its node is not cordoned',
      some((node) => isWaiting(node) && hasSlot(node) && node.spec?.unschedulable !== true),
    ],
    [
      'a node is cordoned but not selected',
      some((node) => isWaiting(node) && node.spec?.unschedulable === true),
    ],
    [
      'a node is selected',
      some((node) => isSelected(node) && reasonOf(node) === 'CandidateForUpdate'),
    ],
    [
      'the machine controller drains a node',
      some((node) => reasonOf(node) === 'SelectedForUpdate'),
    ],
    ['a node is being updated', some((node) => reasonOf(node) === 'ReadyForUpdate')],
    ['a node reports success', some((node) => labelOf(node, marks.updateResult) === 'successful')],
    ['a node waits for its critical components', some(isTainted)],
    [
      'the canary soaks',
      () => observer.record()?.finishedCount === 1 && observer.selections.length === 1,
    ],
    [
      'all slots are taken',
      () => observer.nodes().filter(isUnavailable).length === observer.record()?.maxUnavailable,
    ],
    ['a node has failed', some((node) => labelOf(node, marks.updateResult) === 'failed')],
    ['the window is closed', isWindowClosed],
  ]);
  const follow = async (): Promise<void> => {
    for (
      let printed = 0;
      !signal.aborted && moments.size > 0;
      await sleep(systemClock, 20, signal)
    ) {
      const [moment] = [...moments].find(([, hasCome]) => hasCome()) ?? [];
      // Killing a process that is still starting would show nothing.
      if (moment === undefined || (await conductors.output()).length === printed) continue;
      moments.delete(moment);
      await conductors.killAndRestart();
      printed = (await conductors.output()).length;
    }
  };
  return { missed: () => [...moments.keys()], ended: follow() };
}
