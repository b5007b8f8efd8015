// Limits the work of one check. The work is counted in steps instead of time, because this package
// has no clock, and because the same objects must always give the same result.

/** A counter that all parts of one check share. */
export interface Effort {
  /** Grows by one each time that the check examines a node, a pod or an anti-affinity term. */
  steps: number;
}

/** This is a few seconds of work. Only thousands of nodes that are nearly all full need more. */
export const maximumSteps = 10_000_000;

/** One drain may use only half of the steps, so that its pods leave time for the other drains. */
export const maximumStepsPerDrain = maximumSteps / 2;
