import { join } from 'node:path';
import type { Check } from '../../checks/check.js';
import { type AuditedCall, readAuditLog } from '../../checks/audit-log.js';
import type { Clusters } from '../landscape/clusters.js';

/** The writes that both API servers have accepted so far. */
export async function readWrites({ control, target }: Clusters): Promise<readonly AuditedCall[]> {
  const logs = [control, target].map(({ controlPlane }) =>
    readAuditLog(join(controlPlane.folder ?? '', 'audit.log')),
  );
  return (await Promise.all(logs)).flat().filter(({ code }) => code >= 200 && code < 300);
}

/** Our controller and Gardener's machine controller never drain the same node. */
export function drainersCheck(writes: readonly AuditedCall[]): Check {
  const evictedBy = new Map<string, Set<string>>();
  for (const { subresource, plural, namespace, name, user } of writes) {
    if (plural !== 'pods' || subresource !== 'eviction') continue;
    const pod = `${namespace}/${name}`;
    evictedBy.set(pod, (evictedBy.get(pod) ?? new Set()).add(user));
  }
  return {
    title: 'each pod was evicted by one program',
    figures: `${evictedBy.size} pods`,
    problems: [...evictedBy]
      .filter(([, users]) => users.size > 1)
      .map(([pod, users]) => `${pod} by ${[...users].join(' and ')}`),
  };
}
