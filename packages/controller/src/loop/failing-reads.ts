// A pool whose reads keep failing gets no plan, and so no status. Without a report from here, it
// would go on showing its last one.
import { type Clock, isKubeError } from '@gardener-inplace/kube-runtime';
import { type Blocker, blockerCodes } from '@gardener-inplace/rollout';
import { createOutage, outageMilliseconds } from './outage.js';

/** Why a pool cannot be planned. */
export interface Interruption {
  readonly blocker: Blocker;
  /** Whether the reads have failed for so long that the pool needs manual action. */
  readonly needsPerson: boolean;
}

/** Single requests fail now and then, and the next try succeeds. */
const quietMilliseconds = 60_000;
const longestMessage = 300;

/** The failures of one pool's reads. Its state is safe to lose. */
export function createFailingReads(clock: Clock) {
  const outage = createOutage(clock);
  return {
    succeeded: (): void => outage.end(),
    /**
     * Undefined while there is nothing to report.
     *
     * @param what what failed, which the message of a server's error need not say
     */
    failed(error: unknown, what: string): Interruption | undefined {
      if (!isKubeError(error)) return undefined;
      const lasted = outage.failed();
      if (lasted < quietMilliseconds) return undefined;
      const cause = `the rollout is stalled because it cannot ${what} (${error.code || error.reason}): ${error.message.slice(0, longestMessage)}`;
      const blocker = {
        code: 'READ_FAILED',
        cause,
        help: blockerCodes.READ_FAILED.help,
        detail: cause,
      };
      return { blocker, needsPerson: lasted >= outageMilliseconds };
    },
  };
}
