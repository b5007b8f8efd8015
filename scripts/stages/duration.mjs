/**
 * A human-readable duration: `0.4 s`, `42 s`, `5 min 40 s`, `1 h 25 min`.
 * @param {number} seconds
 */
export const formatDuration = (seconds) => {
  if (seconds < 10) return `${Number(seconds.toFixed(1))} s`;
  const whole = Math.round(seconds);
  const parts = { h: Math.floor(whole / 3600), min: Math.floor(whole / 60) % 60, s: whole % 60 };
  return Object.entries(parts)
    .flatMap(([unit, count]) => (count === 0 ? [] : `${count} ${unit}`))
    .join(' ');
};

/** The time since a reading of `performance.now()`; by default, since this process started. */
export const since = (from = 0) => formatDuration((performance.now() - from) / 1000);
