import type { TestCluster } from '@gardener-inplace/test-cluster';
import { QuickstartProblem } from '@gardener-inplace-tools/cluster';

/**
 * Resolves when the condition holds; it is asked again with every stored write.
 *
 * @param seconds how long to wait without progress, so that a busy machine is slow but does not fail
 * @param showProgress shows the current state and returns it; a state that was not seen before is progress
 */
export function waitUntil(
  cluster: TestCluster,
  what: string,
  seconds: number,
  condition: () => boolean,
  showProgress: () => string = () => '',
): Promise<void> {
  return new Promise((resolve, reject) => {
    let isOver = false;
    const end = (): void => {
      isOver = true;
      stopListening();
      clearInterval(ticking);
      clearTimeout(limit);
    };
    const seen = new Set<string>();
    let isDue = false;
    const look = (): void => {
      isDue = false;
      if (isOver) return;
      try {
        const state = showProgress();
        if (!seen.has(state)) limit.refresh();
        seen.add(state);
        if (!condition()) return;
        end();
        resolve();
      } catch (error) {
        end();
        reject(error instanceof Error ? error : new Error('the condition could not be judged'));
      }
    };
    const soon = (): void => {
      if (isDue) return;
      isDue = true;
      setImmediate(look);
    };
    const stopListening = cluster.onWrite(soon);
    const ticking = setInterval(look, 200);
    const limit = setTimeout(() => {
      end();
      reject(
        new QuickstartProblem('NOT_OBSERVED', {
          where: what,
          detail: `no progress for ${seconds} s`,
          help: 'if the machine is busy, try again; `npm start -- --keep` keeps the logs',
        }),
      );
    }, seconds * 1000);
    soon();
  });
}
