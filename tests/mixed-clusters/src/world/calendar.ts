export const hour = 60;
export const day = 24 * hour;
export const week = 7 * day;

/**
 * What is going to happen, by minute. It lets a long story skip the hours in which nothing does.
 */
export class Calendar {
  private readonly entries = new Map<number, (() => void)[]>();

  add(minute: number, happen: () => void): void {
    this.entries.set(minute, [...(this.entries.get(minute) ?? []), happen]);
  }

  /** Returns whether anything has happened. */
  run(minute: number): boolean {
    for (const happen of this.entries.get(minute) ?? []) happen();
    return this.entries.delete(minute);
  }

  /** The next minute at which something happens, or else the next multiple of `stride`. */
  nextStop(minute: number, stride: number): number {
    const planned = [...this.entries.keys()].filter((each) => each > minute);
    return Math.min(minute - (minute % stride) + stride, ...planned);
  }

  has(minute: number): boolean {
    return this.entries.has(minute);
  }
}
