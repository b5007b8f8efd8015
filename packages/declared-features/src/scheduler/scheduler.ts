// Holds what the plugin's extension points share: the scheduler's settings, and the inference of a
// pod's requirements.
import type { Input, Pod } from '@gardener-inplace/api';
import { resolveComponent, type Component, type ResolvedComponent } from '../component.js';
import { errorIfNotPod, requiredForScheduling, type Requirement } from '../inference.js';
import { tryRead } from '../reading.js';
import { isSince } from '../registry/releases.js';

/** A scheduler that runs the plugin. */
export interface Scheduler extends Component {
  /** Whether the plugin is in the profile at all. By default it is. */
  readonly isInProfile?: boolean;
}

/**
 * Fills in a scheduler's defaults. The plugin is enabled only if its gate is on and it is in the
 * profile.
 *
 * @internal
 */
export const resolveScheduler = (scheduler: Scheduler): ResolvedComponent => {
  const resolved = resolveComponent(scheduler);
  return { ...resolved, isEnabled: resolved.isEnabled && scheduler.isInProfile !== false };
};

/**
 * Infers a pod's requirements as the plugin does. The plugin does not pass the pod's status to the
 * inference, so the status is removed from 1.38 on, where a built-in feature would read it.
 *
 * @internal
 */
export const requiredByPlugin = (
  pod: Input<Pod>,
  { version, release, registry }: ResolvedComponent,
): Requirement => {
  const withoutStatus = isSince(release, '1.38')
    ? tryRead(() => ({ ...pod, status: undefined }))
    : undefined;
  // The kind is checked on the original, because a copy of a promise or a list looks like a pod.
  return errorIfNotPod(pod) ?? requiredForScheduling(withoutStatus ?? pod, version, registry);
};
