// Rules about several nodes: the policy's limit per label, and the caller's gates. Both are asked
// again after each grant.
import type { Node } from '@gardener-inplace/api';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { listed, nameOf, own } from '../../objects/helpers.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { isLeftOut } from '../record/set-aside.js';
import type { UnavailableNodes, RolloutContext, StartContext } from '../types.js';
import { callerBlocker } from '../gate.js';
import { minReadyWait } from './limit.js';

/**
 * What the marks and slots show. The stages add the nodes that keep their slot, and those that they
 * pick.
 */
export function findUnavailableNodes(rollout: RolloutContext): UnavailableNodes {
  const unavailable = rollout.nodes.filter(
    (member) =>
      !isLeftOut(rollout.setAside, member.name) &&
      (['updating', 'failed'].includes(member.state) ||
        member.isPending === true ||
        !member.isAvailable ||
        minReadyWait(rollout, member)),
  );
  const absent = (rollout.driver.absent?.() ?? []).filter(
    (name) => !isLeftOut(rollout.setAside, name),
  );
  return new Map([
    ...unavailable.map(({ name, node }) => [name, node] as const),
    ...absent.map((name) => [name, undefined] as const),
  ]);
}

/**
 * A node that is already unavailable takes nothing from its group. One that no longer exists may
 * have belonged to any.
 */
export function labelLimitBlocker(
  { maxUnavailablePer = {} }: PoolPolicy,
  node: Node,
  unavailable: UnavailableNodes,
): Blocker | undefined {
  for (const [label, limit] of unavailable.has(nameOf(node))
    ? []
    : Object.entries(maxUnavailablePer)) {
    const value = own(node.metadata?.labels, label);
    const peers = [...unavailable].filter(
      ([, other]) => other === undefined || own(other.metadata?.labels, label) === value,
    );
    if (peers.length < limit) continue;
    const names = listed(
      peers
        .map(([name, other]) =>
          other === undefined ? `${name} (lost, so its labels are unknown)` : name,
        )
        .sort(),
    );
    const group = value === undefined ? `nodes without the label ${label}` : `${label}=${value}`;
    return blocked(
      'LIMIT_PER_LABEL',
      `maxUnavailablePer (${limit}) for ${group} is used up by ${names}`,
      {
        help: 'it starts once such a node is back or set aside',
      },
    );
  }
  return undefined;
}

export function neighbourBlocker(
  { policy, gates = [], podsOn, now }: Pick<StartContext, 'policy' | 'gates' | 'podsOn' | 'now'>,
  node: Node,
  unavailable: UnavailableNodes,
): Blocker | undefined {
  const facts = {
    pods: podsOn(nameOf(node)),
    now,
    // The other unavailable nodes. Few gates read this list, and an outage makes it long.
    get away() {
      return [...unavailable].flatMap(([name, other]) =>
        name === nameOf(node) ? [] : (other ?? { metadata: { name, labels: {} } }),
      );
    },
  };
  return labelLimitBlocker(policy, node, unavailable) ?? callerBlocker(gates, node, facts);
}
