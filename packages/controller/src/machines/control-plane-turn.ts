// Makes pools take turns in claiming control plane nodes. Pools are reconciled concurrently, and
// writes to different nodes never conflict, so two pools could otherwise each claim one at once.

/** What the reconciles of all pools know about each other's claims. */
interface Claims {
  /** The pool that is writing a claim. */
  writingPool: string | undefined;
  turnsTaken: number;
}

/** Its state is safe to lose, because the next process reads the claims from the nodes. */
export class ControlPlaneTurns {
  private readonly claims: Claims = { writingPool: undefined, turnsTaken: 0 };

  /** Call it before a reconcile reads anything. */
  begin(pool: string): Turn {
    // The pool's last reconcile may have thrown before it ended its turn.
    stopWriting(this.claims, pool);
    return new Turn(pool, this.claims);
  }
}

/** One reconcile's right to claim a control plane node. */
export class Turn {
  /** Whether `take` has failed. */
  isDenied = false;
  private readonly claimsAtStart: Readonly<Claims>;

  constructor(
    private readonly pool: string,
    private readonly claims: Claims,
  ) {
    this.claimsAtStart = { ...claims };
  }

  /**
   * Tries to take the turn. It fails if another pool was writing such a claim when this reconcile
   * began, or has taken a turn since. This reconcile's reads may have missed that claim.
   */
  take(): boolean {
    const { claims, claimsAtStart } = this;
    this.isDenied =
      claimsAtStart.writingPool !== undefined || claims.turnsTaken !== claimsAtStart.turnsTaken;
    if (this.isDenied) return false;

    claims.writingPool = this.pool;
    claims.turnsTaken += 1;
    return true;
  }

  /** Call it once the writes are sent. */
  end(): void {
    stopWriting(this.claims, this.pool);
  }
}

function stopWriting(claims: Claims, pool: string): void {
  if (claims.writingPool === pool) claims.writingPool = undefined;
}
