import { marks } from '@gardener-inplace/api';
import { ProblemError } from '../problems/problem.js';
import { currentNode, type PeriodicTask, type PeriodicTaskContext } from './task.js';

/**
 * For an agent without `secretName`. If its Node names no Secret either, it applies nothing and
 * would still look healthy.
 */
export const requireSecretLabel =
  ({ ports }: PeriodicTaskContext): PeriodicTask =>
  async () => {
    const { name, labels } = (await currentNode(ports))?.metadata ?? {};
    if (name === undefined) return 'skipped';
    if (labels?.[marks.nodeAgentSecretName] !== undefined) return undefined;
    throw new ProblemError({
      code: 'SECRET_MISSING',
      place: `Node ${name}`,
      detail: `the label ${marks.nodeAgentSecretName} is missing, so the agent has no config to apply`,
      help: "set that label to the name of the pool's Secret, or set secretName in the agent's config",
    });
  };
