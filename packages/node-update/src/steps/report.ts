import { inPlaceSpecOf, marks } from '@gardener-inplace/api';
import { orderView } from '@gardener-inplace/node-state/agent';
import { withNotes } from '../notes.js';
import { untilHealthy } from './await-kubelet.js';
import { untilNodeShows } from './await-node-status.js';
import { withApplied } from './node-patch.js';
import { done, recordFailure, type Step, type StepContext, type StepOutcome } from './step.js';
import type { StepName } from './step-name.js';

/**
 * The end of an ordered run: result, end of the attempt, and what the node now runs, in one patch.
 */
export const report: Step = {
  name: 'report',
  isNeeded: ({ order }) => order !== undefined,
  isDueAfterFailure: true,
  carryOut: async (context) => {
    const { ports, run, config } = context;
    if (run().failure === undefined) {
      const outcome = await lastLook(context);
      if (outcome.is === 'failed') await recordFailure(outcome.failure, context);
    }
    const node = await ports.api.getNode();
    const { order, failure, checksum } = run();
    if (node === undefined || order === undefined) return { is: 'pending' };
    const extend = (body: object): object =>
      failure === undefined ? withApplied(body, checksum, config) : failurePatch(body, context);
    const { due, endPatch } = orderView(node, order);
    const end = endPatch(
      new Date(ports.clock.now()),
      failure && `${failure.code}: ${failure.detail}`,
    );
    const patch = end !== undefined && due === 'result' ? extend(end) : end;
    return patch !== undefined && (await ports.api.patchNode(patch)) === undefined
      ? { is: 'pending' }
      : done;
  },
};

/**
 * gardener-node-agent takes a failed node as permission to update. The annotation keeps it from
 * running the command again.
 */
function failurePatch(body: object, { run, config }: StepContext): object {
  const version = inPlaceSpecOf(config).value?.operatingSystemVersion;
  const hasRun = run().osUpdate !== undefined && run().order?.vocabulary === 'shipped';
  return version && hasRun ? withNotes(body, { [marks.updatingOsVersion]: version }) : body;
}

/**
 * A kubelet that came up before may have fallen since, while pods were restarted. One that the run
 * left alone has yet to show life.
 */
async function lastLook(context: StepContext): Promise<StepOutcome> {
  const wasAwaited = awaited.some((name) => context.run().done.includes(name));
  const isUp = wasAwaited && (await context.ports.kubelet.check(context.signal)).healthy;
  const health = isUp ? done : await untilHealthy(context);
  return health.is === 'done' ? untilNodeShows(context) : health;
}

const awaited: readonly StepName[] = [
  'await-kubelet',
  'await-kubelet-after-boot',
  'rebootstrap-kubelet',
];
