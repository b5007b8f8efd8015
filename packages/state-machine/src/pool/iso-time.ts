const lastTime = 8.64e15;

/** A time as a string. A deadline counted from an absurd time in an object may lie beyond what a Date can hold. */
export const isoTime = (milliseconds: number): string => new Date(Math.min(milliseconds, lastTime)).toISOString();
