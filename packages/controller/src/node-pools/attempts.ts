// What the option `update` of `runNodeRollout` needs to know of a Node before it makes a call.
import { randomInt } from 'node:crypto';
import { type Node, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type KubeClient, listAll } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import {
  type Attempt,
  attemptPatch,
  mayStart,
  type Order,
  orderOf,
} from '@gardener-inplace/node-state/agent';
import { podsToDrain } from '@gardener-inplace/rollout/drain';

export const isDue = (node: Node): boolean =>
  decodeNode(node).marks.claim !== undefined && mayStart(node);

/** A new attempt on a node that is due. */
export function orderFor(node: Node, now: number): Order {
  const digits = String(randomInt(1_000_000)).padStart(6, '0');
  return orderOf(node, {
    now: new Date(now),
    bootID: node.status?.nodeInfo?.bootID || 'unknown',
    digits,
  });
}

/** The ready mark may be old, and a cordon that was lifted and put back leaves no trace. */
export async function isStillDrained(
  client: KubeClient,
  node: Node,
  podSelector: string | undefined,
  signal: AbortSignal,
) {
  if (podSelector === 'none') return true;
  const { items } = await listAll<Pod>(client, resources.pods, {
    fieldSelector: `spec.nodeName=${nameOf(node)}`,
    signal,
  });
  return podsToDrain(items, decodeNode(node).marks.claim?.since, podSelector).length === 0;
}

/**
 * Ends the attempt without a result. That uses up the ready mark, so the planner drains the node
 * again.
 */
export function drainAgainPatch(node: Node, attempt: Attempt, now: number): object {
  const afterClaim = Date.parse(orderFor(node, now).attempt.started) + 1;
  return attemptPatch(node, { ...attempt, ended: new Date(afterClaim).toISOString() });
}
