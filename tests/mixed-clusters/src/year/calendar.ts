export const hour = 60;
export const day = 24 * hour;
export const week = 7 * day;

/** What is going to happen, by minute. It lets a year skip the hours in which nothing does. */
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

  has(minute: number): boolean {
    return this.entries.has(minute);
  }
}
