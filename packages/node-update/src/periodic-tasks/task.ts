import type { Node } from '@gardener-inplace/api';
import type { Ports } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import { ProblemError } from '../problems/problem.js';

/**
 * What the agent needs for its periodic tasks: the recurring work that it does besides applying
 * configs.
 */
export interface PeriodicTaskContext {
  readonly ports: Ports;
  readonly signal: AbortSignal;
}

/**
 * One run of a periodic task. It rejects with the problem that it finds, or resolves to `skipped`
 * if it cannot tell now.
 */
export type PeriodicTask = () => Promise<void | 'skipped'>;

/**
 * Runs a periodic task now and after each pause, until the signal aborts. A failure is logged once,
 * and reported until a run succeeds.
 */
export async function repeat(
  name: string,
  task: PeriodicTask,
  pause: number,
  { ports, signal }: PeriodicTaskContext,
): Promise<void> {
  let logged: string | undefined;
  while (!signal.aborted) {
    try {
      if ((await task()) !== 'skipped') {
        if (logged !== undefined) ports.logger.info({ check: name }, 'a problem is over');
        logged = undefined;
        ports.problems?.clear(name);
      }
    } catch (error) {
      if (signal.aborted) return;
      if (errorDetail(error) !== logged) {
        ports.logger.error({ check: name, detail: errorDetail(error) }, 'found a problem');
      }
      logged = errorDetail(error);
      ports.problems?.report(name, error);
    }
    await ports.clock.sleep(pause, signal).catch(() => undefined);
  }
}

export function throwAll(errors: readonly unknown[]): void {
  const messages = errors.map((error) =>
    error instanceof ProblemError ? `${error.problem.place}: ${error.message}` : errorDetail(error),
  );
  if (errors.length > 0) throw new AggregateError(errors, messages.join('; '));
}

/** Costs no request while the watch works. */
export const currentNode = async ({ api }: Pick<Ports, 'api'>): Promise<Node | undefined> =>
  api.watchedNode?.() ?? api.getNode();
