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
 * Reads a time span as systemd prints it (systemd.time(7)); undefined when the text is none.
 *
 * @example timeSpanMilliseconds('1min 30s') // 90000
 */
export function timeSpanMilliseconds(text: string): number | undefined {
  if (text === 'infinity') return Number.POSITIVE_INFINITY;
  if (text === '0') return 0;
  const parts = text.split(' ').map((part) => /^(\d{1,15}(?:\.\d{1,9})?)([a-z]+)$/u.exec(part));
  const spans = parts.map(
    (match) => Number(match?.[1]) * (unitMilliseconds[match?.[2] ?? ''] ?? Number.NaN),
  );
  const sum = spans.reduce((total, span) => total + span, 0);
  return Number.isNaN(sum) ? undefined : sum;
}

/**
 * The process of a unit, from the output of `systemctl show`; undefined when it names none, as that
 * of a stand-in may not.
 */
export function unitProcessFrom(output: string): UnitProcess | undefined {
  const properties = parseProperties(output);
  const mainPID = properties.get('MainPID') ?? '';
  const pause = timeSpanMilliseconds(properties.get('RestartUSec') ?? '');
  if (!/^\d{1,10}$/u.test(mainPID) || pause === undefined) return undefined;
  // Since systemd 254 the pause may grow with each restart.
  const next = timeSpanMilliseconds(properties.get('RestartUSecNext') ?? '') ?? 0;
  return { mainPID: Number(mainPID), restartMilliseconds: Math.max(pause, next) };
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
  return units.map((unit, at) => {
    const get = (name: (typeof stateProperties)[number]): string => blocks[at]?.get(name) ?? '';
    const wasSkipped =
      get('ConditionResult') === 'no' && Number(get('ConditionTimestampMonotonic')) > 0;
    const started = Number(get('InactiveExitTimestampMonotonic'));
    const startTime = started > 0 ? String(started) : undefined;
    const becameActive = started > 0 && Number(get('ActiveEnterTimestampMonotonic')) >= started;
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
      invocation: wasSkipped
        ? get('ConditionTimestampMonotonic')
        : get('InvocationID') || startTime,
      restarts: Number(get('NRestarts')) || 0,
      wasStopped:
        !wasSkipped &&
        (get('RemainAfterExit') === 'yes' ||
          !(becameActive || ['oneshot', ''].includes(get('Type')))),
    };
  });
}

const parseProperties = (output: string): ReadonlyMap<string, string> =>
  new Map(
    output
      .split('\n')
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1).trim()]),
  );
