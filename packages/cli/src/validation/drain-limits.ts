// When a drain deletes pods whose eviction is refused. machine-controller-manager:
// `drainNodeForInPlace`, machine_util.go.
import {
  durationMilliseconds,
  formatDuration,
  isInPlace,
  isManualInPlace,
  type MachineDeployment,
  orchestrationTypeOf,
  type Shoot,
} from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';

const evictionRetryMilliseconds = 20_000;

/** The default of `maxEvictRetries`. The default timeout, two hours, allows just as many. */
const defaultRetries = 360;

/** One of the two settings that end the wait for an eviction. */
interface Limit {
  readonly name: string;
  readonly isConfigured: boolean;
  /** The number of refused evictions that it allows. */
  readonly retries: number;
  /** The value with which it allows a number of evictions. */
  readonly valueFor: (retries: number) => string;
}

/** One warning for each in-place pool that sets a limit. */
export const poolDrainWarnings = (shoot: Shoot): readonly string[] =>
  (shoot.spec?.provider?.workers ?? [])
    .filter(({ updateStrategy }) => isInPlace(updateStrategy))
    .flatMap(({ name, updateStrategy, machineControllerManager: settings }) => {
      const wait = describeDeletionTime(
        'machineDrainTimeout',
        settings?.machineDrainTimeout,
        settings?.maxEvictRetries,
      );
      return wait === undefined
        ? []
        : [warning(`pool ${name}`, wait, isManualInPlace(updateStrategy))];
    });

/** The same for a MachineDeployment. */
export function deploymentDrainWarnings(deployment: MachineDeployment): readonly string[] {
  const { spec } = deployment;
  if (spec?.strategy?.type !== 'InPlaceUpdate') return [];
  const wait = describeDeletionTime(
    'drainTimeout',
    spec.template?.spec?.drainTimeout,
    spec.template?.spec?.maxEvictRetries,
  );
  return wait === undefined
    ? []
    : [warning('spec.template', wait, orchestrationTypeOf(deployment).value === 'Manual')];
}

const warning = (place: string, wait: string, isManual: boolean): string =>
  `${place}: a drain deletes protected pods ${wait}; to keep them, use ${isManual ? '' : 'a manual pool and '}kubectl inplace roll`;

/** When the pods are deleted, and which setting decides that. Undefined if neither is set. */
function describeDeletionTime(
  timeoutName: string,
  timeout: string | null | undefined,
  retries: number | null | undefined,
): string | undefined {
  const duration = durationMilliseconds(timeout ?? '2h');
  if (!duration.ok) return `after an unknown time, because ${timeoutName} cannot be read`;
  const byTimeout: Limit = {
    name: timeoutName,
    isConfigured: typeof timeout === 'string',
    retries: Math.trunc(duration.value / evictionRetryMilliseconds),
    valueFor: (count) => formatDuration(BigInt(count * evictionRetryMilliseconds) * 1_000_000n),
  };
  const byRetries: Limit = {
    name: 'maxEvictRetries',
    isConfigured: typeof retries === 'number',
    retries: retries ?? defaultRetries,
    valueFor: String,
  };
  const configured = [byTimeout, byRetries].filter(({ isConfigured }) => isConfigured);
  if (configured.length === 0) return undefined;

  const shortest = byRetries.retries < byTimeout.retries ? byRetries : byTimeout;
  const when = shortest.retries > 0 ? `after ${waitText(shortest)}` : 'at once';
  const longer = configured.find((limit) => limit.retries > shortest.retries);
  if (longer === undefined) {
    return `${when}, as set by ${configured.map(({ name }) => name).join(' and ')}`;
  }
  const cause = shortest.isConfigured ? shortest.name : `the default of ${shortest.name}`;
  return `${when}, because ${cause} runs out first; raise it to ${shortest.valueFor(longer.retries)} to wait ${waitText(longer)}`;
}

const waitText = ({ retries }: Limit): string => durationText(retries * evictionRetryMilliseconds);
