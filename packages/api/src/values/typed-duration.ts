// Durations as users write and read them. Fields of Kubernetes and Gardener objects follow Go's
// rules, which are in duration.ts.
import { durationMilliseconds, simpleDuration } from './duration.js';
import { longestText } from './longest-text.js';

const hoursPerUnit: Readonly<Record<string, number>> = { d: 24, w: 168 };

/**
 * Reads a duration from a flag, a policy or a configuration, in milliseconds. It takes Go's syntax,
 * days of 24 hours, weeks, spaces, and units as words. Undefined for anything else, including a
 * negative duration and a number other than 0 without a unit.
 *
 * @example ['3d14h', '1h 30m', '10 min'].map(readDuration)
 */
export function readDuration(text: string): number | undefined {
  if (typeof text !== 'string' || text.length > longestText) return undefined;
  const simple = simpleDuration(text);
  if (simple !== undefined) return simple;

  const duration = durationMilliseconds(toGoSyntax(text));
  return duration.ok && duration.value >= 0 ? duration.value : undefined;
}

/** Matches the unit after a number, with its spaces. Captures a word, or else any other unit. */
const unitAfterNumber =
  /(?<=[\d.]) ?(?:(sec(?:ond)?|min(?:ute)?|h(?:ou)?r|day|week)s?|([a-zµμ]+)) ?/g;

/** Matches a number of days or weeks, for which Go has no unit. */
const daysOrWeeks = /(?<![\d.])(\d+\.?\d*|\.\d+)([dw])/g;

/** Removes spaces, shortens each word to its first letter, and turns days and weeks into hours. */
function toGoSyntax(text: string): string {
  return text
    .trim()
    .replace(unitAfterNumber, (_, word?: string, unit?: string) => word?.[0] ?? unit!)
    .replace(daysOrWeeks, (_, count: string, unit: string) => {
      const hours = Number(count) * hoursPerUnit[unit]!;
      // `toFixed` keeps a tiny number from being printed with an exponent.
      return `${hours.toFixed(10)}h`;
    });
}

/**
 * Prints milliseconds in human-readable form, rounded to two units: `45s`, `1m30s`, `2h`, `36h15m`,
 * `3d14h`. `readDuration` reads the result.
 *
 * @example durationText(5_400_000) // '1h30m'
 */
export function durationText(milliseconds: number): string {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  if (seconds < 3600) return formatTwoUnits(seconds, 60, 'm', 's');
  if (seconds < 48 * 3600) return formatTwoUnits(Math.round(seconds / 60), 60, 'h', 'm');
  return formatTwoUnits(Math.round(seconds / 3600), 24, 'd', 'h');
}

/** Prints `count` small units, of which `perLarge` make a large one. */
function formatTwoUnits(count: number, perLarge: number, large: string, small: string): string {
  const parts = [`${Math.floor(count / perLarge)}${large}`, `${count % perLarge}${small}`];
  const nonZeroParts = parts.filter((part) => !part.startsWith('0'));
  return nonZeroParts.length > 0 ? nonZeroParts.join('') : '0s';
}
