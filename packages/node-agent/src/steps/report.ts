import { inPlaceSpecOf } from '@gardener-inplace/api';
import { type Outcome, resultPatch } from '@gardener-inplace/state-machine';
import type { Order, Run } from '../journal/journal.js';
import { untilHealthy } from './await-kubelet.js';
import { untilNodeShows } from './await-node-status.js';
import { withApplied, withFailedOsVersion } from './node-patch.js';
import { done, recordFailure, type Step, type StepContext, type StepOutcome } from './step.js';
import type { StepName } from './step-name.js';

/** The end of an ordered run: result, end of the attempt, and what the node now runs, in one patch. */
export const report: Step = {
  name: 'report',
  isNeeded: ({ order }) => order !== undefined,
  isDueAfterFailure: true,
  carryOut: async (context) => {
    const { ports, run, config } = context;
    if (run().failure === undefined) {
      const seen = await lastLook(context);
      if (seen.is === 'failed') await recordFailure(seen.failure, context);
    }
    const node = await ports.api.getNode();
    const { order } = run();
    if (node === undefined || order === undefined) return { is: 'pending' };
    const outcome = outcomeOf(run(), order, new Date(ports.clock.now()).toISOString());
    const body = resultPatch(node, order.vocabulary, outcome);
    const patch = outcome.result === 'successful' ? withApplied(body, run().checksum, config) : failurePatch(body, context);
    return (await ports.api.patchNode(patch)) === undefined ? { is: 'pending' } : done;
  },
};

function failurePatch(body: object, { run, config }: StepContext): object {
  const version = inPlaceSpecOf(config).value?.operatingSystemVersion;
  return version && run().osUpdate !== undefined && run().order?.vocabulary === 'shipped' ? withFailedOsVersion(body, version) : body;
}

/** A kubelet that came up before may have fallen since, while pods were restarted. */
async function lastLook(context: StepContext): Promise<StepOutcome> {
  const wasAwaited = awaited.some((name) => context.run().done.includes(name));
  const isUp = !wasAwaited || (await context.ports.kubelet.check(context.signal)).healthy;
  const health = isUp ? done : await untilHealthy(context);
  return health.is === 'done' ? untilNodeShows(context) : health;
}

const awaited: readonly StepName[] = ['await-kubelet', 'await-kubelet-after-boot', 'rebootstrap-kubelet'];

function outcomeOf({ failure }: Run, { attempt }: Order, now: string): Outcome {
  const ended = { ...attempt, ended: now };
  if (failure === undefined) return { result: 'successful', attempt: ended };
  return { result: 'failed', attempt: ended, message: `${failure.code}: ${failure.detail}` };
}
