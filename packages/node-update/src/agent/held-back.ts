// Shows on the Node why the agent holds a config back, and how far that config is staged.
import type { Node } from '@gardener-inplace/api';
import type { StagingReport } from '@gardener-inplace/node-state/agent';
import type { WaitDecision } from '../decide/next.js';
import { describeDisruptions } from '../plan/plan.js';
import type { Ports } from '../ports.js';
import { heldBackPatch } from '../steps/node-patch.js';

/** What the Node is to show. The annotation of an absent field is removed. */
interface HeldBackStatus {
  readonly reason?: string | undefined;
  readonly staging?: StagingReport | undefined;
}

/**
 * Patches the Node if it shows another status. Returns false after a conflict. The change that
 * caused the conflict triggers another reconciliation.
 */
export async function showHeldBack(
  node: Node | undefined,
  { reason, staging }: HeldBackStatus,
  { api }: Ports,
): Promise<boolean> {
  if (node === undefined) return true;

  const patch = heldBackPatch(node, reason, staging);
  if (patch === undefined) return true;

  const patchedNode = await api.patchNode(patch);
  return patchedNode !== undefined;
}

/** Tells operators why a config is held back. Returns undefined if none is. */
export function describeHeldBack({ plan, problem }: WaitDecision, osHint = ''): string | undefined {
  if (problem !== undefined) return `${problem.code}: ${problem.detail}`;
  if (plan === undefined) return undefined;

  const disruptions = describeDisruptions(plan.flags).join(', ');
  return plan.flags.operatingSystem ? disruptions + osHint : disruptions;
}
