import { monotonic } from '../monotonic.js';
import { errorDetail } from '../problems/error-detail.js';
import { done, failed, recordFailure, type Step, type StepContext, type StepOutcome } from '../steps/step.js';
import type { StepName } from '../steps/step-name.js';
import { noteBoot } from '../steps/rewrite-config.js';
import { steps } from '../steps/steps.js';
import { updateOs } from '../steps/update-os.js';
import { isDisproved, otherSystem } from './running-system.js';

export type RunEnd = 'finished' | 'pending' | 'restart' | 'withdrawn';

/** Brings a run forward from where the journal says it is, as far as it goes. */
export async function carryOut(context: StepContext): Promise<RunEnd> {
  await noteBoot(context);
  if (await isDisproved(context)) {
    context.ports.logger.info({ failure: context.run().failure }, 'the node booted into the wanted system after all');
    await context.record({ failure: undefined });
  }
  for (const [at, step] of steps.entries()) {
    // A late rollback may have brought back the old system: what follows the update rests on the one that runs now.
    if (at > steps.indexOf(updateOs)) await checkSystem(step, context);
    const run = context.run();
    const isSkipped = run.failure !== undefined && step.isDueAfterFailure !== true;
    if (isSkipped || run.done.includes(step.name) || !step.isNeeded(run)) continue;
    const outcome = await carryOutStep(step, context);
    context.ports.problems?.clear('step');
    if (outcome.is === 'pending' || outcome.is === 'withdrawn') return outcome.is;
    if (outcome.is === 'failed') await recordFailure(outcome.failure, context);
    else await context.record({ done: [...context.run().done, step.name] });
    // What stopped the last reconciliation is over, and this one may take many minutes.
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
  const other = await otherSystem(context);
  if (other !== undefined) await recordFailure(other, context);
}

/** Trouble that may pass is given its time; then the attempt has failed and says so, instead of staying silent. */
async function carryOutStep(step: Step, context: StepContext): Promise<StepOutcome> {
  const { ports, settings, signal } = context;
  const deadline = monotonic(ports.clock) + settings.timeouts.step;
  for (let pause = settings.timeouts.poll; ; pause = Math.min(pause * 2, settings.timeouts.osRetryPause)) {
    try {
      return await step.carryOut(context);
    } catch (error) {
      signal.throwIfAborted();
      const detail = errorDetail(error);
      if (context.run().failure !== undefined && step.name !== 'report') {
        // The failure is told in any case. What was not put right is left over for the next attempt.
        ports.logger.error({ step: step.name, detail }, 'a step failed while cleaning up the failed update');
        return done;
      }
      if (!canFail(step, context)) throw error;
      if (monotonic(ports.clock) >= deadline) return failed('STEP_FAILED', `${step.name}: ${detail}`);
      ports.logger.error({ step: step.name, detail }, 'an update step failed and will be retried');
      ports.problems?.report('step', error);
      await ports.clock.sleep(pause, signal);
    }
  }
}

/**
 * What begins or ends an attempt is repeated forever: until it is told, nothing may be made of it. An API server that is away says
 * nothing about the node either.
 */
const canFail = ({ name }: Step, { run }: StepContext): boolean =>
  run().order !== undefined && !needsOnlyApi.includes(name) && !run().done.includes('record-applied') && run().failure === undefined;

const needsOnlyApi: readonly StepName[] = ['record-attempt', 'await-node-status'];
