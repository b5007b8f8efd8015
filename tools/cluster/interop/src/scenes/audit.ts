import { join } from 'node:path';
import type { Check } from '@gardener-inplace-tools/e2e/check';
import { type AuditedCall, makersOf, readAuditLog } from '@gardener-inplace-tools/e2e/simulation/rollout/audit-log';
import type { Clusters } from '../landscape/clusters.js';

/** Writes that both API servers accepted, each with whether it changed anything. */
export interface Write extends AuditedCall {
  readonly isIdle: boolean;
}

/** All writes so far. */
export async function readWrites({ control, target }: Clusters): Promise<readonly Write[]> {
  const logs = [control, target].map(({ controlPlane }) => readAuditLog(join(controlPlane.folder ?? '', 'audit.log')));
  return (await Promise.all(logs)).flatMap(withIdle);
}

/** One that changes nothing is answered with the version that stood already. */
export function withIdle(calls: readonly AuditedCall[]): readonly Write[] {
  const makers = makersOf(calls);
  return calls
    .filter(({ code }) => code >= 200 && code < 300)
    .map((call) => ({ ...call, isIdle: call.revision !== undefined && makers.get(call.revision) !== call }));
}

/** Users whose writes are held to account; Gardener's own programs write as they like. */
const ours: readonly string[] = ['controller', 'person'];

/** What a rollout's writes must keep to, whoever led. */
export function* writeChecks(writes: readonly Write[]): Iterable<Check> {
  const evictedBy = new Map<string, Set<string>>();
  for (const { subresource, plural, namespace, name, user } of writes) {
    if (plural !== 'pods' || subresource !== 'eviction') continue;
    const pod = `${namespace}/${name}`;
    evictedBy.set(pod, (evictedBy.get(pod) ?? new Set()).add(user));
  }
  yield {
    title: 'each pod was evicted by one program',
    figures: `${evictedBy.size} pods`,
    problems: [...evictedBy].filter(([, users]) => users.size > 1).map(([pod, users]) => `${pod} by ${[...users].join(' and ')}`),
  };
  const written = writes.filter(({ user }) => ours.includes(user));
  yield {
    title: 'no write of ours left its object as it was',
    figures: `${written.length} writes`,
    problems: written
      .filter(({ isIdle }) => isIdle)
      .map(
        ({ at, user, verb, plural, name, subresource }) =>
          `${at} ${user}: ${verb} ${[plural, name, subresource].filter(Boolean).join('/')}`,
      ),
  };
}
