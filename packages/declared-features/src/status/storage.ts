// Determines which list of declared features an API server stores when a Node is written.
import { type Component, requireRelease, resolveComponent } from '../component.js';
import { requireSettings } from '../settings.js';

const operations = ['create', 'update', 'updateStatus'];

type List = readonly string[] | null | undefined;

/**
 * Returns the list that an API server stores. Creation drops it if the gate is off, a plain update
 * never changes it, and a status update stores it regardless of the gate. An empty list is dropped,
 * and servers before 1.35 have no such field.
 *
 * ```ts
 * storedFeatures('create', { new: ['A'] }, { version: '1.35.2' });
 * // undefined: the gate is off by default
 * ```
 * @source KEP-5328, `Node.status.declaredFeatures`
 */
export function storedFeatures(
  operation: 'create' | 'update' | 'updateStatus',
  lists: { readonly old?: List; readonly new?: List },
  server: Component,
): readonly string[] | undefined {
  const { isEnabled, release } = resolveComponent(server);
  requireRelease(server);
  requireSettings(lists, ['old', 'new'], 'lists');
  if (!operations.includes(operation)) {
    throw new TypeError(`"operation" must be one of ${operations.join(', ')}`);
  }
  if (release === 'none') return undefined;

  const isUpdate = operation === 'update' || operation === 'updateStatus';
  if (!isUpdate && !isEnabled) return undefined;

  // An update of the Node itself cannot change its status, so the old list stays.
  const stored = operation === 'update' ? lists.old : lists.new;
  return Array.isArray(stored) && stored.length > 0 ? stored : undefined;
}
