import { marks } from '@gardener-inplace/api';
import type { Notifier } from '../agent/notifier.js';
import { errorDetail } from '../problems/error-detail.js';
import type { ProblemList } from '../problems/problem-list.js';
import { currentNode, type PeriodicTaskContext } from './task.js';

const checkEvery = 5000;
/** Gathers changes, and limits the writes of a problem that comes and goes. */
const gatherFor = 500;

/**
 * Keeps the Node's annotation equal to the list. Unlike a condition, it needs no right that an
 * agent could work without. The loop begins with a pause, so that a restarted agent finds a
 * persistent problem again before it would withdraw it.
 */
export async function publishProblems(
  problems: ProblemList,
  changes: Notifier,
  { ports, signal }: PeriodicTaskContext,
): Promise<void> {
  let logged: string | undefined;
  let wasAbsent = false;
  while (!signal.aborted) {
    try {
      await changes.wait(ports.clock, checkEvery, signal);
      await ports.clock.sleep(gatherFor, signal);
      const node = await currentNode(ports);
      if (node === undefined && !wasAbsent) {
        ports.logger.info(
          { help: 'on a machine that has already joined, check nodeName or the host name' },
          'the Node does not exist',
        );
      }
      wasAbsent = node === undefined;
      const wanted =
        problems.current().length === 0 ? undefined : JSON.stringify(problems.current());
      if (node !== undefined && node.metadata?.annotations?.[marks.agentProblems] !== wanted) {
        await ports.api.patchNode({
          metadata: { annotations: { [marks.agentProblems]: wanted ?? null } },
        });
      }
      logged = undefined;
    } catch (error) {
      if (signal.aborted) return;
      if (errorDetail(error) !== logged) {
        ports.logger.error(
          { detail: errorDetail(error) },
          "cannot update the Node's list of problems",
        );
      }
      logged = errorDetail(error);
    }
  }
}
