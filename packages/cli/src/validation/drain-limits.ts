// Warns that the drain limits of a pool do not protect its pods: when a limit is reached, the drain
// deletes the pods whose eviction is still refused. This follows machine-controller-manager,
// `drainNodeForInPlace` in machine_util.go.
import {
  durationMilliseconds,
  isInPlace,
  isManualInPlace,
  type MachineDeployment,
  orchestrationTypeOf,
  type Shoot,
} from '@gardener-inplace/api';
import { durationText, formatDuration } from '@gardener-inplace/api/internal';

/** The pause between two attempts to evict a pod. */
const evictionRetryMilliseconds = 20_000;
const nanosecondsPerMillisecond = 1_000_000n;

/** Both defaults allow the same number of attempts. */
const defaultTimeout = '2h';
const defaultRetries = 360;

/** The two settings that end the wait for an eviction, as a manifest has them. */
interface DrainSettings {
  /** The name of the timeout's field, which differs between Shoots and MachineDeployments. */
  readonly timeoutField: string;
  readonly timeout: string | null | undefined;
  readonly maxEvictRetries: number | null | undefined;
}

/** One of those settings, expressed in attempts so that the two can be compared. */
interface Limit {
  readonly field: string;
  readonly isConfigured: boolean;
  /** The number of refused evictions that the setting allows. */
  readonly retries: number;
  /** Returns the value that the field needs in order to allow this many refused evictions. */
  readonly valueFor: (retries: number) => string;
}

/** Returns one warning for each in-place pool of the Shoot that sets a limit. */
export function poolDrainWarnings(shoot: Shoot): readonly string[] {
  const pools = shoot.spec?.provider?.workers ?? [];
  return pools
    .filter(({ updateStrategy }) => isInPlace(updateStrategy))
    .flatMap(({ name, updateStrategy, machineControllerManager }) => {
      const when = describeDeletionTime({
        timeoutField: 'machineDrainTimeout',
        timeout: machineControllerManager?.machineDrainTimeout,
        maxEvictRetries: machineControllerManager?.maxEvictRetries,
      });
      if (when === undefined) return [];
      return [formatWarning(`pool ${name}`, when, { isManual: isManualInPlace(updateStrategy) })];
    });
}

/** Returns a warning if the MachineDeployment is updated in place and sets a limit. */
export function deploymentDrainWarnings(deployment: MachineDeployment): readonly string[] {
  const { spec } = deployment;
  if (spec?.strategy?.type !== 'InPlaceUpdate') return [];

  const when = describeDeletionTime({
    timeoutField: 'drainTimeout',
    timeout: spec.template?.spec?.drainTimeout,
    maxEvictRetries: spec.template?.spec?.maxEvictRetries,
  });
  if (when === undefined) return [];

  const isManual = orchestrationTypeOf(deployment).value === 'Manual';
  return [formatWarning('spec.template', when, { isManual })];
}

function formatWarning(place: string, when: string, pool: { readonly isManual: boolean }): string {
  const prerequisite = pool.isManual ? '' : 'a manual pool and ';
  return `${place}: a drain deletes protected pods ${when}; to keep them, use ${prerequisite}kubectl inplace roll`;
}

/** Says when pods are deleted and which setting decides that. Undefined if neither is set. */
function describeDeletionTime(settings: DrainSettings): string | undefined {
  const timeout = durationMilliseconds(settings.timeout ?? defaultTimeout);
  if (!timeout.ok) return `after an unknown time, because ${settings.timeoutField} cannot be read`;

  const byTimeout: Limit = {
    field: settings.timeoutField,
    isConfigured: typeof settings.timeout === 'string',
    retries: Math.trunc(timeout.value / evictionRetryMilliseconds),
    valueFor: timeoutForRetries,
  };
  const byRetries: Limit = {
    field: 'maxEvictRetries',
    isConfigured: typeof settings.maxEvictRetries === 'number',
    retries: settings.maxEvictRetries ?? defaultRetries,
    valueFor: String,
  };
  const configured = [byTimeout, byRetries].filter(({ isConfigured }) => isConfigured);
  if (configured.length === 0) return undefined;

  const shortest = byRetries.retries < byTimeout.retries ? byRetries : byTimeout;
  const when = shortest.retries > 0 ? `after ${formatWait(shortest)}` : 'at once';
  const longer = configured.find((limit) => limit.retries > shortest.retries);
  if (longer === undefined) {
    const fields = configured.map(({ field }) => field).join(' and ');
    return `${when}, as set by ${fields}`;
  }

  // The user has set a limit that has no effect, because the other one is reached first.
  const cause = shortest.isConfigured ? shortest.field : `the default of ${shortest.field}`;
  return `${when}, because ${cause} runs out first; raise it to ${shortest.valueFor(longer.retries)} to wait ${formatWait(longer)}`;
}

const timeoutForRetries = (retries: number): string =>
  formatDuration(BigInt(retries * evictionRetryMilliseconds) * nanosecondsPerMillisecond);

const formatWait = ({ retries }: Limit): string =>
  durationText(retries * evictionRetryMilliseconds);
