import { durationMilliseconds, marks, type Node } from '@gardener-inplace/api';

/** The config that this process saw last, and when it may be applied, in monotonic milliseconds. */
export interface Schedule {
  readonly checksum: string;
  readonly dueAt: number;
}

/**
 * Spreads a change over the nodes of a pool: each waits as long as its annotation says. The config that an agent finds at its start is
 * due at once, and a further change does not extend a running delay.
 *
 * @source gardener-node-agent, `EnqueueWithJitterDelay`
 */
export function scheduleChange(before: Schedule | undefined, checksum: string, node: Node | undefined, now: number): Schedule {
  if (before === undefined) return { checksum, dueAt: now };
  if (before.checksum === checksum || before.dueAt > now) return { checksum, dueAt: before.dueAt };
  const delay = durationMilliseconds(node?.metadata?.annotations?.[marks.reconciliationDelay] ?? '0s');
  return { checksum, dueAt: now + (delay.ok ? Math.max(0, delay.value) : 0) };
}
