import { readiness } from '@gardener-inplace/node-state/agent';
import { monotonic } from '../monotonic.js';
import { errorDetail } from '../problems/error-detail.js';
import {
  done,
  failed,
  recordFailure,
  type Step,
  type StepContext,
  type StepOutcome,
} from '../steps/step.js';
import type { StepName } from '../steps/step-name.js';
import { noteBoot } from '../steps/rewrite-config.js';
import { steps } from '../steps/steps.js';
import { JobsPending, JobUnknown, slowJobs } from '../steps/unit-jobs.js';
import { updateOs } from '../steps/update-os.js';
import type { AgentMemory } from './agent.js';
import { readDesired } from './observe.js';
import { isDisproved, findOsMismatch } from './running-system.js';

export type RunEnd = 'finished' | 'pending' | 'following' | 'restart' | 'withdrawn';

/** Runs the remaining steps of the journal's run, until it is finished or cannot continue yet. */
export async function carryOutRun(context: StepContext, memory: AgentMemory): Promise<RunEnd> {
  await noteBoot(context);
  if (await isDisproved(context)) {
    context.ports.logger.info(
      { failure: context.run().failure },
      'the node booted into the wanted system after all',
    );
    await context.record({ failure: undefined });
  }
  for (const [at, step] of steps.entries()) {
    // The steps after the OS update rely on the new system, and a late rollback may have brought
    // back the old one.
    if (at > steps.indexOf(updateOs)) await checkSystem(step, context);
    const run = context.run();
    const isSkipped = run.failure !== undefined && step.isDueAfterFailure !== true;
    if (isSkipped || run.done.includes(step.name) || !step.isNeeded(run)) continue;
    const key = `${run.id}/${step.name}`;
    if (memory.step?.key !== key) memory.step = { key, since: monotonic(context.ports.clock) };
    const outcome = await carryOutStep(
      step,
      context,
      memory.step.since + context.settings.timeouts.step,
    );
    context.ports.problems?.clear('step');
    if (outcome.is === 'following') return outcome.is;
    memory.step = undefined;
    context.ports.problems?.clear('jobs');
    if (outcome.is === 'pending' || outcome.is === 'withdrawn') return outcome.is;
    if (outcome.is === 'failed') {
      await recordFailure(outcome.failure, context);
    } else {
      await context.record({
        done: [...context.run().done, step.name],
        jobs: slowJobs(context.run().jobs),
      });
    }
    // Clear the last reconciliation's error now, because this one may take many more minutes.
    context.ports.problems?.clear('reconcile');
    if (outcome.is === 'restart') return 'restart';
  }
  await context.record({ finished: true });
  const { checksum, failure } = context.run();
  context.ports.logger.info(
    { checksum, ...(failure && { failure: failure.code }) },
    failure ? 'the failure is reported' : 'the config is applied',
  );
  return 'finished';
}

async function checkSystem({ name }: Step, context: StepContext): Promise<void> {
  const { order, failure, done } = context.run();
  if (order === undefined || failure !== undefined || done.includes(name)) return;
  const other = await findOsMismatch(context);
  if (other !== undefined) await recordFailure(other, context);
}

/**
 * Retries a step after errors until its deadline. Then the attempt fails, so that the error is
 * reported and does not repeat silently.
 */
async function carryOutStep(
  step: Step,
  context: StepContext,
  deadline: number,
): Promise<StepOutcome> {
  const { ports, settings, signal } = context;
  let unknownUntil: number | undefined;
  for (
    let pause = settings.timeouts.poll;
    ;
    pause = Math.min(pause * 2, settings.timeouts.osRetryPause)
  ) {
    try {
      return await step.carryOut(context);
    } catch (error) {
      signal.throwIfAborted();
      const detail = errorDetail(error);
      if (error instanceof JobsPending) {
        return monotonic(ports.clock) < deadline
          ? followingOutcome
          : overdue(step, detail, context);
      }
      if (context.run().failure !== undefined && step.name !== 'report') {
        // The failure must still be reported. The next attempt repairs what this step could not.
        ports.logger.error(
          { step: step.name, detail },
          'a step failed while cleaning up the failed update',
        );
        return done;
      }
      if (!canFail(step, context)) throw error;
      // A slow unit may have used up the step's time, so a series of failed checks gets its own
      // deadline.
      unknownUntil =
        error instanceof JobUnknown
          ? (unknownUntil ?? monotonic(ports.clock) + settings.timeouts.step)
          : undefined;
      if (monotonic(ports.clock) >= (unknownUntil ?? deadline)) {
        return failed('STEP_FAILED', `${step.name}: ${detail}`);
      }
      ports.logger.error({ step: step.name, detail }, 'an update step failed and will be retried');
      ports.problems?.report('step', error);
      await ports.clock.sleep(pause, signal);
    }
  }
}

const followingOutcome: StepOutcome = { is: 'following' };

/**
 * A unit may take arbitrarily long. But a run that no newer config can replace must not block the
 * node forever, so after the step's deadline it waits only while its config and its order are still
 * current.
 */
async function overdue(
  { name }: Step,
  detail: string,
  { ports, settings, run }: StepContext,
): Promise<StepOutcome> {
  const { order, restores, failure, checksum } = run();
  if (failure !== undefined) return done;
  if (order === undefined && restores !== true) return followingOutcome;
  const desired = await readDesired(ports, settings);
  const isReplaced = (desired.checksum ?? checksum) !== checksum;
  if (order === undefined) return isReplaced ? done : followingOutcome;
  if (isReplaced) return failed('STEP_FAILED', `${name}: ${detail}, and a newer config is waiting`);
  const isWithdrawn = desired.node !== undefined && !readiness(desired.node).ready;
  return isWithdrawn
    ? failed(
        'STEP_FAILED',
        `${name}: ${detail}, and the node is no longer marked ready for the update`,
      )
    : followingOutcome;
}

/**
 * Whether persistent errors in a step fail the attempt. Only an ordered run can fail, and only
 * until it is applied or has failed; after that, its result must reach the Node. Steps that only
 * call the API server are retried forever: an outage says nothing about the node.
 */
const canFail = ({ name }: Step, { run }: StepContext): boolean =>
  run().order !== undefined &&
  !needsOnlyApi.includes(name) &&
  !run().done.includes('record-applied') &&
  run().failure === undefined;

const needsOnlyApi: readonly StepName[] = ['record-attempt', 'await-node-status'];
