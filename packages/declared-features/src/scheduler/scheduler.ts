import type { Input, Pod } from '@gardener-inplace/api';
import { settle, type Component, type Settled } from '../component.js';
import { notAPod, requiredForScheduling, type Requirement } from '../inference.js';
import { readable } from '../reading.js';
import { isSince } from '../registry/releases.js';

/** A scheduler that runs the plugin. */
export interface Scheduler extends Component {
  /** Whether the plugin is in the profile at all. By default it is. */
  readonly isInProfile?: boolean;
}

/** Gate and profile together decide whether the plugin does anything. @internal */
export const settleScheduler = (scheduler: Scheduler): Settled => {
  const settled = settle(scheduler);
  return { ...settled, isOn: settled.isOn && scheduler.isInProfile !== false };
};

/**
 * What the plugin infers. It does not pass the pod's status, which a built-in feature reads from
 * 1.38 on. @internal
 */
export const requiredByPlugin = (
  pod: Input<Pod>,
  { version, release, registry }: Settled,
): Requirement => {
  const withoutStatus = isSince(release, '1.38')
    ? readable(() => ({ ...pod, status: undefined }))
    : undefined;
  // The copy of a promise or a list would pass for an empty pod.
  return notAPod(pod) ?? requiredForScheduling(withoutStatus ?? pod, version, registry);
};
