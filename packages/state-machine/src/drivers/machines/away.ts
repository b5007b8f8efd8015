import { marks } from '@gardener-inplace/api';
import { startingTaint } from '../../node/taints.js';
import { nameOf } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import type { Reason } from '../../rollout/reasons.js';
import { budgetOf } from './budget.js';
import { hasSlot, type Member, type PoolView } from './view.js';

const holders: Partial<Record<Member['phase'], string>> = { Failed: 'failed', Idle: 'its slot is freed next' };

/** So many are named. */
const namedAtMost = 5;

/**
 * Who uses up the budget, and where a node is down that no update took, what helps.
 *
 * @example whoIsAway(view, policy) // 'the budget of 1 is used up by node-7 (not ready); bring back what is down, …'
 */
export function whoIsAway(view: PoolView, policy: ResolvedPolicy): string {
  const { maxUnavailable, surge } = budgetOf(view, policy);
  const updating = view.members.filter((member) => hasSlot(view, member));
  const down = view.members.filter((member) => !member.isAvailable && !updating.includes(member));
  const named = [
    ...updating.map(({ node, phase }) => `${nameOf(node!)} (${holders[phase] ?? 'being updated'})`),
    ...down.map((member) => `${nameOf(member.node ?? member.machine)} (${whyDown(member)})`),
  ];
  const rest = named.length > namedAtMost ? ` and ${named.length - namedAtMost} more` : '';
  const help = down.length === 0 ? '' : '; repair the nodes that are down, set them aside, delete their machines, or raise maxUnavailable';
  return `the budget of ${maxUnavailable + surge} is used up by ${named.slice(0, namedAtMost).join(', ')}${rest}${help}`;
}

/** What must be up before an old machine may go away. */
export function whatSurgeLacks(view: PoolView): string {
  const lacking = view.members.filter(({ isUpdated, isAvailable, holdsSlot }) => isUpdated && !isAvailable && !holdsSlot);
  if (lacking.length === 0) return 'surge machines come first and have not been created yet';
  const named = lacking.slice(0, namedAtMost).map((member) => `${nameOf(member.node ?? member.machine)} (${whyDown(member)})`);
  return `surge machines come first; not available: ${named.join(', ')}`;
}

/** The node that a machine names, if its Node object is not among the objects. */
export const missingNodeOf = ({ node, machine }: Member): string | undefined =>
  node === undefined ? machine.metadata?.labels?.[marks.machineNode] || undefined : undefined;

export function whyNoNode(member: Member): Reason {
  const name = missingNodeOf(member);
  return ['NODE_MISSING', name === undefined ? 'the machine has no node yet' : `the Node object ${name} was not found`];
}

function whyDown({ node, machine, isReady, machinePhase }: Member): string {
  if (node === undefined) return 'no node yet';
  if (machine.metadata?.deletionTimestamp !== undefined) return 'being deleted';
  if (!isReady) return 'not ready';
  if (machinePhase === 'Failed') return 'machine failed';
  return node.spec?.unschedulable ? 'cordoned' : `tainted ${startingTaint(node) ?? ''}`;
}
