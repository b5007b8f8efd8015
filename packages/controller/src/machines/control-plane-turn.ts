// Makes pools take turns in claiming control plane nodes. Pools are reconciled concurrently, and
// writes to different nodes never conflict, so two pools could otherwise each claim one at once.

/** One reconcile's right to claim a control plane node. */
export interface Turn {
  /**
   * Tries to take the turn. It fails if another pool was writing such a claim when this reconcile
   * began, or has taken a turn since. This reconcile's reads may have missed that claim.
   */
  take(): boolean;
  /** Ends the turn. Call it once the writes are sent. */
  end(): void;
}

/**
 * Returns the function that begins a turn. Call that before a reconcile reads anything. The state
 * is safe to lose, because the next process reads the claims from the nodes.
 */
export function createControlPlaneTurns(): (pool: string) => Turn {
  let writingPool: string | undefined;
  let turnsTaken = 0;

  function endTurn(pool: string): void {
    if (writingPool === pool) writingPool = undefined;
  }

  return function beginTurn(pool) {
    // The pool's last reconcile may have thrown before it ended its turn.
    endTurn(pool);
    const wasOtherPoolWriting = writingPool !== undefined;
    const turnsTakenAtStart = turnsTaken;

    return {
      take() {
        if (wasOtherPoolWriting || turnsTaken !== turnsTakenAtStart) return false;
        writingPool = pool;
        turnsTaken += 1;
        return true;
      },
      end: () => endTurn(pool),
    };
  };
}
