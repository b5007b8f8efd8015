// Measures for how long another process has shown no new sign of life. The measure uses only the
// observer's own clock, so the clocks of two processes are never compared.

export interface Silence {
  /** The sign of life at the last read. */
  readonly sign: string;
  /** The time of the last read, in monotonic milliseconds. */
  readonly readAt: number;
  /** For how long the sign has not changed. */
  readonly milliseconds: number;
}

interface SignOfLife {
  /** Any string that changes while the process is alive. */
  readonly sign: string;
  /** The silence at which the caller takes the process for dead. */
  readonly limitMilliseconds: number;
}

/**
 * Adds one successful read to the silence. A new sign starts it again at zero.
 *
 * The other process cannot write while the API server is down. So the time between two reads counts
 * for at most a quarter of the limit, and an outage is never mistaken for a crash.
 *
 * @param previous undefined before the first read
 * @param now in monotonic milliseconds
 */
export function measureSilence(
  previous: Silence | undefined,
  { sign, limitMilliseconds }: SignOfLife,
  now: number,
): Silence {
  if (previous?.sign !== sign) return { sign, readAt: now, milliseconds: 0 };

  const sinceLastRead = Math.min(now - previous.readAt, limitMilliseconds / 4);
  return { sign, readAt: now, milliseconds: previous.milliseconds + sinceLastRead };
}
