/**
 * Formats a time as RFC 3339 with six fractional digits, as Leases and Events require. Servers
 * reject the three digits of `toISOString`.
 */
export const microTime = (milliseconds: number): string => {
  const whole = Math.floor(milliseconds);
  const micros = Math.floor((milliseconds - whole) * 1000);
  return new Date(whole).toISOString().replace(/Z$/, `${String(micros).padStart(3, '0')}Z`);
};
