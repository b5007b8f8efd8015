// Turns the flags of `hold` into the hold that is stored on a node.
import { timeOf } from '@gardener-inplace/api/internal';
import { readDuration } from '@gardener-inplace/api/helpers';
import type { Hold } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { readReasonFlag } from './reason.js';

/** RFC 3339 has four digits for the year. */
const latestEnd = Date.parse('9999-12-31T23:59:59Z');

/** Reads `--reason`, `--until` and `--cancel-drain`. */
export function parseHold(call: Call): Hold {
  const { until, 'cancel-drain': cancelDrain } = call.flags;
  const reason = readReasonFlag(call);
  return {
    ...(until !== undefined && { until: parseHoldEnd(until, Date.parse(nowOf(call))) }),
    ...(reason && { reason }),
    ...(cancelDrain && { cancelDrain }),
  };
}

/** Turns a duration or a time into a timestamp in UTC, rounded up to a whole second. */
function parseHoldEnd(text: string, now: number): string {
  const duration = readDuration(text);
  const end = duration === undefined ? parseTimeWithOffset(text) : now + duration;

  const quoted = JSON.stringify(text);
  const help = 'use a duration such as 8h or 3d, or a time such as 2030-01-31T18:00:00+01:00';
  if (end === undefined) {
    throw usageProblem(`${quoted} is neither a duration nor a time with a UTC offset`, help);
  }
  if (end <= now) throw usageProblem(`${quoted} is not in the future`, help);
  if (end > latestEnd) {
    throw usageProblem(
      `${quoted} is too far in the future`,
      'leave out --until to hold the node until it is released',
    );
  }

  const roundedUp = Math.ceil(end / 1000) * 1000;
  return new Date(roundedUp).toISOString().replace('.000', '');
}

/**
 * Parses a time to milliseconds. A time without a UTC offset is not accepted, because a hold that
 * ends hours earlier than intended would go unnoticed.
 */
function parseTimeWithOffset(text: string): number | undefined {
  const timestamp = text
    .toUpperCase()
    // `date --rfc-3339` prints a space between the date and the time.
    .replace(/(?<=^[\d-]{10}) /, 'T')
    // `date +%z` prints the offset without a colon.
    .replace(/([+-]\d\d)(\d\d)$/, '$1:$2');
  const hasOffset = /T.+(Z|[+-]\d\d:\d\d)$/.test(timestamp);
  return hasOffset ? timeOf(timestamp) : undefined;
}

const usageProblem = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace hold --until', detail, help });
