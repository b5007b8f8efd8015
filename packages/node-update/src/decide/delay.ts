import { durationMilliseconds, marks, type Node } from '@gardener-inplace/api';

/** The config that this process saw last, and when it may be applied, in monotonic milliseconds. */
export interface Schedule {
  readonly checksum: string;
  readonly dueAt: number;
}

/**
 * Staggers a change across a pool: each node waits for the delay in its annotation. The config that
 * the agent finds at startup is due at once, and a further change does not extend a running delay.
 *
 * @source gardener-node-agent, `EnqueueWithJitterDelay`
 */
export function scheduleChange(
  before: Schedule | undefined,
  checksum: string,
  node: Node | undefined,
  now: number,
): Schedule {
  if (before === undefined) return { checksum, dueAt: now };
  if (before.checksum === checksum || before.dueAt > now) return { checksum, dueAt: before.dueAt };
  const delay = durationMilliseconds(
    node?.metadata?.annotations?.[marks.reconciliationDelay] ?? '0s',
  );
  return { checksum, dueAt: now + (delay.ok ? Math.max(0, delay.value) : 0) };
}
