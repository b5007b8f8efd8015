import type { OperatingSystemConfig } from '@gardener-inplace/api';
import type { Failure, FailureCode } from '../journal/journal.js';
import { readApplied, usable } from '../journal/last-applied.js';
import { osVersionOf, type RunningOs, runningOs, versionIn } from '../plan/os-version.js';
import type { PlanProblem } from '../plan/plan.js';
import type { StepContext } from '../steps/step.js';

/** Failures that a boot into the desired operating system disproves. */
const osFailures: readonly FailureCode[] = [
  'OS_UPDATE_FAILED',
  'OS_UPDATE_RETRIES_EXHAUSTED',
  'OS_ROLLED_BACK',
  'OS_NOT_REBOOTED',
];

/**
 * Whether a recorded but unreported failure is stale, because the node has since booted into the
 * desired system. The agent may have recorded it while the machine was shutting down.
 */
export async function isDisproved(context: StepContext): Promise<boolean> {
  const { failure, done, osUpdate } = context.run();
  if (
    failure === undefined ||
    osUpdate === undefined ||
    done.includes('report') ||
    !osFailures.includes(failure.code)
  ) {
    return false;
  }
  return (
    (await context.ports.host.bootID()) !== osUpdate.bootID &&
    (await findOsMismatch(context)) === undefined
  );
}

/** Why the running operating system is not what the config wants; undefined when it is. */
export async function findOsMismatch(context: StepContext): Promise<Failure | undefined> {
  const wanted = osVersionOf(context.config);
  if (wanted === '') return undefined;
  const running = await readRunningOs(context.config, context);
  if ('code' in running) {
    return {
      code: 'STEP_FAILED',
      detail: `cannot determine the running OS version: ${running.detail}`,
    };
  }
  return running.isWanted
    ? undefined
    : {
        code: 'OS_ROLLED_BACK',
        detail: `the node runs ${running.version} instead of ${wanted}: the update was rolled back${running.hint ?? ''}`,
      };
}

export async function readRunningOs(
  config: OperatingSystemConfig,
  { ports, settings: { osVersionField } }: Pick<StepContext, 'ports' | 'settings'>,
): Promise<RunningOs | PlanProblem> {
  const wanted = osVersionOf(config);
  const facts = { osRelease: await ports.host.osRelease(), osVersionField };
  const running = runningOs(wanted, facts);
  // Parsing the applied config is costly, and it is needed only to rule out a false match of
  // VERSION_ID.
  if (
    'code' in running ||
    !running.isWanted ||
    running.version === versionIn(facts.osRelease ?? '', 'PRETTY_NAME')
  ) {
    return running;
  }
  return runningOs(wanted, {
    ...facts,
    previous: osVersionOf(usable(await readApplied(ports.files))),
  });
}
