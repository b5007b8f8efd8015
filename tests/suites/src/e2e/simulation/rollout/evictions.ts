import type { Check } from '../../../checks/check.js';
import { unless } from '../../../checks/eventually.js';
import type { AuditedCall } from '../../../checks/audit-log.js';
import { users } from './rights.js';

/**
 * Only an eviction respects disruption budgets. The controller may delete pods for users who want a
 * forced drain, but this rollout does not ask for one.
 */
export function evictionCheck(calls: readonly AuditedCall[]): Check {
  const onPods = calls.filter(
    ({ user, plural, code }) => user === users.controller && plural === 'pods' && code < 300,
  );
  const evicted = onPods.filter(({ subresource }) => subresource === 'eviction');
  const deleted = onPods.filter(
    ({ verb, subresource }) => verb === 'delete' && subresource === undefined,
  );
  return {
    title:
      'kept: the controller evicts pods, and deletes none over the head of a disruption budget',
    figures: `${evicted.length} evictions`,
    problems: [
      ...unless(evicted.length > 0, 'nothing was evicted'),
      ...deleted.map(({ namespace, name, at }) => `${at} pods/${namespace}/${name} was deleted`),
    ],
  };
}
