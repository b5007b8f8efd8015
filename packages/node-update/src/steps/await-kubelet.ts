import { monotonic } from '../monotonic.js';
import { kubeletUnit } from '../paths.js';
import { touchesKubelet } from '../plan/plan.js';
import type { ServiceManager, UnitProcess } from '../ports.js';
import { done, failed, type Step, type StepContext, type StepOutcome } from './step.js';

export const awaitKubelet: Step = {
  name: 'await-kubelet',
  isNeeded: ({ plan }) => touchesKubelet(plan),
  carryOut: (context) => untilHealthy(context),
};

export const awaitKubeletAfterBoot: Step = {
  name: 'await-kubelet-after-boot',
  isNeeded: ({ plan, order, writtenOn }) =>
    plan.flags.operatingSystem || (order !== undefined && writtenOn !== undefined),
  carryOut: (context) => untilHealthy(context),
};

/** Consecutive health checks that the same kubelet process passed. */
interface Streak {
  readonly mainPID: number;
  readonly since: number;
}

/**
 * Waits until one kubelet process has passed its health check for longer than systemd pauses
 * between two starts. A kubelet that can't run passes it too, for some 100 ms after each start,
 * before it exits.
 */
export async function untilHealthy({
  ports,
  settings,
  signal,
}: Pick<StepContext, 'ports' | 'settings' | 'signal'>): Promise<StepOutcome> {
  const { kubeletHealth, poll } = settings.timeouts;
  const deadline = monotonic(ports.clock) + kubeletHealth;
  let streak: Streak | undefined;
  let needed: number | undefined;
  for (;;) {
    const { healthy, detail } = await ports.kubelet.check(signal);
    const running = healthy ? await kubeletProcess(ports.services) : undefined;
    const now = monotonic(ports.clock);
    if (running === undefined) {
      streak = undefined;
    } else {
      if (streak?.mainPID !== running.mainPID) streak = { mainPID: running.mainPID, since: now };
      needed = Math.min(running.restartMilliseconds, kubeletHealth);
      if (now - streak.since > needed) return done;
    }
    // A kubelet that became healthy before the deadline gets the time to show that it stays up.
    if (now >= deadline && (streak === undefined || streak.since >= deadline)) {
      return failed(
        'KUBELET_UNHEALTHY',
        `the kubelet was not healthy within ${kubeletHealth / 1000} s: ${detail}${crashLoop(needed)}`,
      );
    }
    await ports.clock.sleep(poll, signal);
  }
}

const crashLoop = (needed: number | undefined): string =>
  needed === undefined
    ? ''
    : `; it answered, but never stayed up for longer than ${needed / 1000} s: see "journalctl -u ${kubeletUnit}" on the node`;

/** What Gardener's kubelet.service has; counts where the init system doesn't say. */
const usualRestart = 5000;

const kubeletProcess = async (services: ServiceManager): Promise<UnitProcess> =>
  (await services.process?.(kubeletUnit).catch(() => undefined)) ?? {
    mainPID: 0,
    restartMilliseconds: usualRestart,
  };
