/** One reconcile's right to claim a control plane node. */
export interface Turn {
  /**
   * False if another pool has written such a claim since this reconcile began, or was writing one
   * then: its reads may have missed that.
   */
  take(): boolean;
  /** Call it once the writes are sent. */
  end(): void;
}

/**
 * Pools are reconciled concurrently, and claims of different nodes never conflict. So pools take
 * turns. Returns the function to call before a reconcile reads anything. Its state is safe to lose:
 * the next process reads the claims.
 */
export function createControlPlaneTurns(): (pool: string) => Turn {
  let writer: string | undefined;
  let taken = 0;
  return (pool) => {
    const end = (): void => {
      writer = writer === pool ? undefined : writer;
    };
    // The pool's last reconcile may have thrown.
    end();
    const takenAtStart = writer === undefined ? taken : undefined;
    return {
      take() {
        if (takenAtStart !== taken) return false;
        writer = pool;
        taken += 1;
        return true;
      },
      end,
    };
  };
}
