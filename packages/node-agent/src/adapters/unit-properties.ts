// Parses the output of `systemctl show`.
import type { UnitProcess, UnitState } from '@gardener-inplace/node-update';

/** Milliseconds in the units that systemd prints; a month and a year are its averages. */
const unitMilliseconds: Readonly<Record<string, number>> = {
  us: 0.001,
  ms: 1,
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
  month: 2_629_800_000,
  y: 31_557_600_000,
};

/**
 * Parses a time span as systemd prints it (systemd.time(7)). Returns undefined for anything else.
 *
 * @example timeSpanMilliseconds('1min 30s') // 90000
 */
export function timeSpanMilliseconds(text: string): number | undefined {
  if (text === 'infinity') return Number.POSITIVE_INFINITY;
  if (text === '0') return 0;

  let total = 0;
  for (const part of text.split(' ')) {
    // A part is a number with its unit, such as `1.5s`.
    const [, amount, unit = ''] = /^(\d{1,15}(?:\.\d{1,9})?)([a-z]+)$/u.exec(part) ?? [];
    total += Number(amount) * (unitMilliseconds[unit] ?? Number.NaN);
  }
  return Number.isNaN(total) ? undefined : total;
}

/**
 * Reads a unit's main process and its pause before a restart. Returns undefined if the output lacks
 * either, as that of a replacement for systemctl may.
 */
export function unitProcessFrom(output: string): UnitProcess | undefined {
  const properties = parseProperties(output);
  const mainPID = properties.get('MainPID') ?? '';
  const pause = timeSpanMilliseconds(properties.get('RestartUSec') ?? '');
  if (!/^\d{1,10}$/u.test(mainPID) || pause === undefined) return undefined;
  // Since systemd 254 the pause may grow with each restart.
  const nextPause = timeSpanMilliseconds(properties.get('RestartUSecNext') ?? '') ?? 0;
  return { mainPID: Number(mainPID), restartMilliseconds: Math.max(pause, nextPause) };
}

export const stateProperties = [
  'LoadState',
  'ActiveState',
  'SubState',
  'Result',
  'Type',
  'TriggeredBy',
  'ConditionResult',
  'ConditionTimestampMonotonic',
  'StateChangeTimestampMonotonic',
  'Job',
  'InvocationID',
  'InactiveExitTimestampMonotonic',
  'ActiveEnterTimestampMonotonic',
  'RemainAfterExit',
  'NRestarts',
] as const;

/**
 * Reads the output of `systemctl show` for several units. They are matched by order, because an
 * alias is shown under another name.
 */
export function unitStatesFrom(
  units: readonly string[],
  output: string,
): readonly UnitState[] | undefined {
  const blocks = output.trim().split('\n\n').map(parseProperties);
  if (blocks.length !== units.length || !blocks.every((block) => block.has('ActiveState'))) {
    return undefined;
  }
  return units.map((unit, index) => readUnitState(unit, (name) => blocks[index]?.get(name) ?? ''));
}

/** Returns a property of one unit, or an empty string if systemctl did not print it. */
type GetProperty = (name: (typeof stateProperties)[number]) => string;

/** systemd prints timestamps in microseconds, and 0 for something that has not happened. */
function readUnitState(unit: string, get: GetProperty): UnitState {
  const wasSkipped =
    get('ConditionResult') === 'no' && Number(get('ConditionTimestampMonotonic')) > 0;
  return {
    unit,
    loadState: get('LoadState') || 'loaded',
    activeState: get('ActiveState'),
    subState: get('SubState'),
    result: get('Result') || 'success',
    runsOnDemand: get('Type') === 'oneshot' || get('TriggeredBy') !== '' || wasSkipped,
    changed: Number(get('StateChangeTimestampMonotonic')) / 1000 || undefined,
    hasJob: !['', '0'].includes(get('Job')),
    // A start that a condition skipped leaves only the time of the check.
    invocation: wasSkipped ? get('ConditionTimestampMonotonic') : identifyLastStart(get),
    restarts: Number(get('NRestarts')) || 0,
    wasStopped: !wasSkipped && !mayHaveFinishedItsWork(get),
  };
}

/** Returns the ID of the unit's last start, or the time of that start if systemd shows no ID. */
function identifyLastStart(get: GetProperty): string | undefined {
  if (get('InvocationID') !== '') return get('InvocationID');

  const startedAt = Number(get('InactiveExitTimestampMonotonic'));
  return startedAt > 0 ? String(startedAt) : undefined;
}

/** Whether the unit, if it is inactive, may have got there by itself instead of being stopped. */
function mayHaveFinishedItsWork(get: GetProperty): boolean {
  // Such a unit stays active after its process has finished.
  if (get('RemainAfterExit') === 'yes') return false;

  // A oneshot service finishes without ever becoming active. A unit without a type, such as a timer
  // or a target, gets the benefit of the doubt.
  if (['oneshot', ''].includes(get('Type'))) return true;

  // Any other service must have become active after its last start.
  const startedAt = Number(get('InactiveExitTimestampMonotonic'));
  return startedAt > 0 && Number(get('ActiveEnterTimestampMonotonic')) >= startedAt;
}

const parseProperties = (output: string): ReadonlyMap<string, string> =>
  new Map(
    output
      .split('\n')
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1).trim()]),
  );
