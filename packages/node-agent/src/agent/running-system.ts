import { inPlaceSpecOf } from '@gardener-inplace/api';
import { detectOsVersion, isSameOsVersion } from '@gardener-inplace/worker-pool';
import type { Failure, FailureCode } from '../journal/journal.js';
import type { StepContext } from '../steps/step.js';

/** Failures that a boot into the desired operating system disproves. */
const osFailures: readonly FailureCode[] = ['OS_UPDATE_FAILED', 'OS_UPDATE_RETRIES_EXHAUSTED', 'OS_ROLLED_BACK', 'OS_NOT_REBOOTED'];

/**
 * Whether a failure that was noted and not reported yet is none: the node booted once more, into what was wanted. The agent may
 * have noted it while the machine was going down.
 */
export async function isDisproved(context: StepContext): Promise<boolean> {
  const { failure, done, osUpdate } = context.run();
  if (failure === undefined || osUpdate === undefined || done.includes('report') || !osFailures.includes(failure.code)) return false;
  return (await context.ports.host.bootID()) !== osUpdate.bootID && (await otherSystem(context)) === undefined;
}

/** Why the running operating system is not what the config wants; undefined when it is. */
export async function otherSystem({ ports, config }: StepContext): Promise<Failure | undefined> {
  const wanted = inPlaceSpecOf(config).value?.operatingSystemVersion ?? '';
  if (wanted === '') return undefined;
  const running = detectOsVersion(await ports.host.osRelease());
  if (!running.ok) return { code: 'STEP_FAILED', detail: `cannot determine the running OS version: ${running.error.detail}` };
  const same = isSameOsVersion(running.value, wanted);
  if (!same.ok) return { code: 'STEP_FAILED', detail: same.error.detail };
  return same.value
    ? undefined
    : { code: 'OS_ROLLED_BACK', detail: `the node runs ${running.value} instead of ${wanted}: the update was rolled back` };
}
