// The pools that an InPlacePool names in `spec.after`.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/helpers';
import { poolView } from '@gardener-inplace/node-state/agent';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { findCondition, isReady, nameOf, quoted } from '../../objects/helpers.js';
import { takesNoSlot } from '../../core/record/set-aside.js';
import { hostStateOf, patchesAhead } from './reports.js';
import { readSetAsideNodes } from './sharing.js';
import type { InPlacePoolSnapshot } from './types.js';

/**
 * The first pool of `after` that is not complete. Its status may not show yet that one of its nodes
 * needs an update. The wait is planned for as long as that pool can end it by itself.
 */
export function awaitedPool(
  { pool, pools }: InPlacePoolSnapshot,
  nodes: readonly Node[],
): { blocker: Blocker; isPlanned?: true } | undefined {
  for (const name of pool.spec.after ?? []) {
    const wait = (but: string, help?: string) => ({
      blocker: blocked('OTHER_POOL_FIRST', `pool ${name} goes first, ${but}`, { help }),
    });
    const other = pools.find((each) => nameOf(each) === name);
    if (other === undefined) {
      return wait('but does not exist', 'create it, or remove it from after');
    }
    const complete = findCondition(other, 'Complete');
    const stuck = findCondition(other, 'Blocked');
    const setAside = readSetAsideNodes(other, nodes);
    const members = nodes.filter(
      (node) => selectsNode(other, node) && !takesNoSlot(setAside, nameOf(node)),
    );
    const isDue = (node: Node) =>
      hostStateOf(poolView(node, name).node) !== 'up-to-date' &&
      patchesAhead(node, other.spec.kubernetesVersion) !== 1;
    if (
      complete?.status !== 'True' ||
      complete.observedGeneration !== other.metadata?.generation ||
      members.some(isDue)
    ) {
      return stuck?.status === 'True'
        ? wait(`and needs manual action (${quoted(stuck.message ?? '')})`)
        : { ...wait('and is not complete'), isPlanned: true };
    }
    const down = members.find((node) => !isReady(node));
    // Another pool may be rebooting it.
    if (down !== undefined && ['Updating', 'Succeeded'].includes(decodeNode(down).phase)) {
      return { ...wait(`and its node ${nameOf(down)} is being updated`), isPlanned: true };
    }
    if (down !== undefined) {
      return wait(`and its node ${nameOf(down)} is not ready`, 'repair that node, or set it aside');
    }
  }
  return undefined;
}

export function poolsBefore(pool: InPlacePool, pools: readonly InPlacePool[]): ReadonlySet<string> {
  const names = new Set(pool.spec.after);
  for (const name of names) {
    for (const earlier of pools.find((each) => nameOf(each) === name)?.spec.after ?? []) {
      names.add(earlier);
    }
  }
  return names;
}
