// Reads the name and the code that the output shows for a node from the node's report.
import type { NodeReport } from '@gardener-inplace/rollout';

/** Returns the node's name, even if only its Machine still has that name. */
export const nodeNameOf = ({ node, missingNode }: NodeReport): string => missingNode ?? node;

/** Returns the name of the Node object, or that of the Machine if there is no Node. */
export const displayName = ({ node, machine }: NodeReport): string => node || machine;

/** Returns the code that text output shows for a node. */
export const reasonCodeOf = ({ blocker, waitsFor }: NodeReport): string =>
  blocker.shownAs ?? waitsFor;
