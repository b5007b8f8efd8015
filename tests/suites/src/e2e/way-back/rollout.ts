// Our controller on the stage, and what a user does beside it.
import type { Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { runNodeRollout } from '@gardener-inplace/controller';
import { systemClock } from '@gardener-inplace/kube-runtime';
import { holdPatch, type PoolStatus } from '@gardener-inplace/rollout';
import type { Check, StoryContext } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { labels, type Stage } from './stage.js';

export const minute = 60_000;

/** The lines under a title, as a user would copy them. */
export const blockOf = (title: string, output: string): string =>
  new RegExp(`^${title}.*\n((?: .*\n)+)`, 'm').exec(output)?.[1] ?? '';

export const hold = ({ paste }: Stage, nodes: readonly string[]): Promise<string> =>
  paste(`kubectl patch node ${nodes.join(' ')} --type merge -p '${JSON.stringify(holdPatch({}))}'`);

/**
 * A rollout of the version `bad`. The controller's clock begins in the past and catches up, so that
 * no step waits for minutes.
 */
export function createRollout(
  { client, versions, playKubelets }: Stage,
  { undo, report }: StoryContext,
) {
  let status: PoolStatus | undefined;
  let plans = 0;
  let behind = 300 * minute;

  async function start(maxUnavailable: number): Promise<void> {
    const stopping = new AbortController();
    const running = runNodeRollout(
      {
        client,
        labels,
        lease: { namespace: 'default', name: 'metal' },
        target: 'bad',
        policy: { maxUnavailable },
        clock: { ...systemClock, now: () => Date.now() - behind },
        update: (node, target) => {
          if (!versions.has(nameOf(node))) versions.set(nameOf(node), target);
        },
        onApplied({ poolStatus }) {
          status = poolStatus;
          plans += 1;
        },
        // Every plan warns of the crashing pods.
        onWarning: () => {},
      },
      stopping.signal,
    );
    running.catch((error: unknown) => report(String(error)));
    await undo.add(() => {
      stopping.abort();
      return running;
    });
  }

  /** @param skipped how many milliseconds the controller's clock gains each second */
  function reaches(
    title: string,
    holds: (pods: readonly Pod[]) => boolean,
    skipped = 0,
  ): Promise<Check> {
    async function look() {
      const pods = await playKubelets();
      behind -= skipped;
      return {
        problems: unless(
          holds(pods),
          `${JSON.stringify(status?.counts)}: ${status?.blocker?.detail}`,
        ),
      };
    }
    return eventually(title, look, 180, 1000);
  }

  /**
   * Advances the clock, and returns a function that says whether the controller has planned twice
   * since.
   */
  function skip(milliseconds: number): () => boolean {
    const enoughPlans = plans + 2;
    behind -= milliseconds;
    return () => plans >= enoughPlans;
  }

  return { start, reaches, skip, status: () => status };
}
