// Notices writes that go round in a circle. It compares stored objects as text, so it understands
// neither marks nor records.
//
// There are two signs of a circle. The planner still writes after 50 passes in one minute, or
// writes bring an object back to the same state more than ten times in 60 minutes while no update
// begins.

export const noCircle = 'no writes go round in a circle';

/** How many of the last minutes count. Minutes that a story skips are not among them. */
const rememberedMinutes = 60;
/**
 * Pods that come and go, or a drain that is tried again, also bring an object back to an earlier
 * state, but less often.
 */
const mostReturns = 10;

/** Each turn of a circle may have new times and versions. */
const withoutTimes = (object: unknown): string =>
  JSON.stringify(object ?? null).replace(
    /"resourceVersion":"\d+"|\d{4}-\d\d-\d\d[T ][\d:.]+|\d{5,}/g,
    '',
  );

export class Circles {
  /** Describes the first circle. */
  firstCircle: string | undefined;
  private minutesPlayed = 0;
  /** By object and state: the minutes in which a write has led to that state. */
  private readonly visits = new Map<string, readonly number[]>();

  /** An update has begun, so the earlier writes have led somewhere. */
  noteProgress(): void {
    this.visits.clear();
  }

  noteMinute(): void {
    this.minutesPlayed += 1;
  }

  noteWrite(name: string, object: unknown): void {
    const key = `${name} ${withoutTimes(object)}`;
    const recent = (this.visits.get(key) ?? []).filter(
      (minute) => minute > this.minutesPlayed - rememberedMinutes,
    );
    this.visits.set(key, [...recent, this.minutesPlayed]);
    if (recent.length > mostReturns) {
      this.report(
        `${name} has returned to the same state ${recent.length} times, and no update has begun`,
      );
    }
  }

  report(description: string): void {
    this.firstCircle ??= description;
  }
}
