import { fork } from 'node:child_process';
import { join } from 'node:path';
import type { Effort } from '../measure.js';
import { messageFrom } from '../message-from.js';
import type { Ceiling } from '../row.js';

/**
 * How the time of a plan grows with ten times the nodes. It is measured in a process whose young
 * generation holds what a plan of either size makes. So plans are compared, and not how often V8
 * copies one of them while it is made.
 */
export const planGrowth = (effort: Effort): Promise<Ceiling> =>
  messageFrom<Ceiling>(
    fork(join(import.meta.dirname, 'plan-growth-probe.js'), [JSON.stringify(effort)], {
      stdio: 'inherit',
      execArgv: ['--min-semi-space-size=128', '--max-semi-space-size=128'],
    }),
  );
