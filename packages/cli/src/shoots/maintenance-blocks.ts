// The text that `next` prints for one Shoot: a table of its updates, their maintenance windows, and
// what will go wrong.
import type { Shoot } from '@gardener-inplace/api';
import type { MaintainedVersion, MaintenanceUpdate } from '@gardener-inplace/validation';
import { type Block, section, table } from '../output/block.js';
import { grouped } from '../output/summarize.js';

export interface MaintenanceForecast {
  readonly shoot: Shoot;
  readonly versions: readonly MaintainedVersion[];
  /**
   * A title, and below it what happens to the operations in the Shoot's maintenance annotation.
   * Empty if there are none.
   */
  readonly operations: readonly string[];
}

export type MaintenanceWindow = MaintenanceUpdate['window'];

interface VersionUpdate extends MaintenanceUpdate {
  /** The version that runs before this update. */
  readonly from: string;
}

const reasonTexts: Readonly<Record<MaintenanceUpdate['reason'], string>> = {
  autoUpdate: 'automatic update',
  expired: 'forced: expired by then',
  notOffered: 'forced: no longer offered',
};

export function maintenanceBlocks(
  { shoot, versions, operations }: MaintenanceForecast,
  isWide: boolean,
): readonly Block[] {
  // A version is empty if the files leave it out and the profile cannot supply it.
  const known = versions.filter(({ version }) => version !== '');
  const unknown = versions.filter(({ version }) => version === '');

  return [
    updateTable(shoot, known, isWide),
    // The wide table has a column for the windows.
    ...(isWide ? [] : windowBlocks(shoot, known)),
    ...(operations.length === 0 ? [] : [operations]),
    ...section(
      'Maintenance will fail for these versions. Ask for a change of the CloudProfile, or move the pool yourself:',
      listVersionsWithoutSuccessor(known),
    ),
    ...section(
      'As they are, these pools cannot reach a newer image in place. The command path shows whether other steps lead there:',
      known.flatMap(describeUnreachableImage),
    ),
    ...section(
      'The files do not say which of these versions runs, and the CloudProfile has none that fits. Pass the stored Shoot, or run validate:',
      unknown.map((each) => `  ${ownerOf(each)}: ${componentOf(each) || 'its image'}`),
    ),
    ...section(
      'The server will refuse these updates until the cause is fixed:',
      listRefusals(shoot, known),
    ),
  ];
}

/** Lists the coming updates of one component in order, each with the version that it replaces. */
export function listUpdates(maintained: MaintainedVersion): readonly VersionUpdate[] {
  const { version, next, later = [] } = maintained;
  if (next === undefined) return [];

  const updates: VersionUpdate[] = [];
  let from = version;
  for (const update of [next, ...later]) {
    updates.push({ ...update, from });
    if (update.to !== undefined) from = update.to;
  }
  return updates;
}

/** Says when a window is, in the UTC offset in which the Shoot states its maintenance window. */
export function formatWindow(window: MaintenanceWindow, shoot: Shoot): string {
  if (window.begin === window.end) return 'now';

  const offset = utcOffsetOf(shoot);
  const begin = toLocalTime(window.begin, offset);
  const end = toLocalTime(window.end, offset);
  const lastsWholeDay = begin.timeOfDay === end.timeOfDay;
  return lastsWholeDay ? `within a day of ${begin.text}` : `${begin.text} to ${end.text}`;
}

/** Returns `+01:00` for a window that begins at `220000+0100`. The default is `+00:00`. */
function utcOffsetOf({ spec }: Shoot): string {
  const begin = spec.maintenance?.timeWindow?.begin ?? '';
  const match = /^\d{6}(?<hours>[+-](?:[01]\d|2[0-3]))(?<minutes>[0-5]\d)$/.exec(begin);
  if (match?.groups === undefined) return '+00:00';

  const { hours, minutes } = match.groups;
  return `${hours}:${minutes}`;
}

interface LocalTime {
  /** RFC 3339 in whole seconds, with the offset. */
  readonly text: string;
  /** The part after the date. */
  readonly timeOfDay: string;
}

/** Expresses a time in an offset such as `+01:00`. */
function toLocalTime(time: string, offset: string): LocalTime {
  // Midnight at +01:00 is an hour before midnight in UTC, so the sign has to be reversed.
  const offsetMilliseconds = -Date.parse(`1970-01-01T00:00:00${offset}`);
  const shifted = new Date(Date.parse(time) + offsetMilliseconds).toISOString();
  const suffix = offsetMilliseconds === 0 ? 'Z' : offset;
  return {
    text: shifted.slice(0, 'YYYY-MM-DDThh:mm:ss'.length) + suffix,
    timeOfDay: shifted.slice('YYYY-MM-DDT'.length),
  };
}

function updateTable(shoot: Shoot, versions: readonly MaintainedVersion[], isWide: boolean): Block {
  const ifWide = (cell: string): readonly string[] => (isWide ? [cell] : []);

  const rows = versions.flatMap((maintained) => {
    const { pool = '(control plane)', version, next, unreachable } = maintained;
    const component = componentOf(maintained);
    if (next === undefined) {
      const reason = unreachable ? 'no version can be reached in place' : 'no update is due';
      return [[pool, component, version, '', ...ifWide(''), reason]];
    }
    return listUpdates(maintained).map((update) => [
      pool,
      component,
      update.from,
      update.to ?? '',
      ...ifWide(formatWindow(update.window, shoot)),
      describeReason(update),
    ]);
  });
  return table(['POOL', 'COMPONENT', 'VERSION', 'NEXT', ...ifWide('WHEN'), 'BECAUSE'], rows);
}

function describeReason({ reason, drains, blockedBy, obstacles }: MaintenanceUpdate): string {
  if (obstacles?.some(({ code }) => code === 'machineType')) return 'a machine type is not offered';
  const text = reasonTexts[reason];
  if (blockedBy.length > 0) return `${text}; will be refused`;
  return drains ? `${text}; drains the nodes` : text;
}

/** Returns a block for each maintenance window with its updates, the earliest window first. */
function windowBlocks(shoot: Shoot, versions: readonly MaintainedVersion[]): readonly Block[] {
  const updates = versions
    .flatMap((maintained) =>
      listUpdates(maintained).map((update) => ({
        window: update.window,
        line: formatUpdate(maintained, update),
      })),
    )
    .sort((a, b) => Date.parse(a.window.begin) - Date.parse(b.window.begin));

  return grouped(updates, ({ window }) => formatWindow(window, shoot)).map((sameWindow) => [
    `Maintenance ${formatWindow(sameWindow[0].window, shoot)}:`,
    ...sameWindow.map(({ line }) => line),
  ]);
}

function formatUpdate(maintained: MaintainedVersion, update: VersionUpdate): string {
  const { from, to = '<none>', blockedBy } = update;
  const line = `  ${ownerOf(maintained)}: ${componentOf(maintained)} ${from} -> ${to}`;
  return blockedBy.length > 0 ? `${line} (will be refused)` : line;
}

function listVersionsWithoutSuccessor(versions: readonly MaintainedVersion[]): readonly string[] {
  const lines = versions.flatMap((maintained) =>
    listUpdates(maintained)
      .filter(({ to }) => to === undefined)
      .flatMap(({ from, obstacles = [] }) =>
        obstacles.map(
          ({ detail, help }) => `  ${componentOf(maintained)} ${from}: ${detail}; ${help}`,
        ),
      ),
  );
  return [...new Set(lines)];
}

function describeUnreachableImage({ pool, unreachable }: MaintainedVersion): readonly string[] {
  if (unreachable === undefined) return [];
  return unreachable.reasons.map(({ detail, rule }) => `  ${pool}: ${detail} (${rule})`);
}

function listRefusals(shoot: Shoot, versions: readonly MaintainedVersion[]): readonly string[] {
  const lines = versions
    .flatMap(listUpdates)
    .flatMap(({ blockedBy, window }) =>
      blockedBy.map(
        ({ field, detail, rule }) =>
          `  ${formatWindow(window, shoot)}: ${field}: ${detail} (${rule})`,
      ),
    );
  return [...new Set(lines)];
}

const ownerOf = ({ pool }: MaintainedVersion): string =>
  pool === undefined ? 'control plane' : `pool ${pool}`;

const componentOf = ({ image }: MaintainedVersion): string => image ?? 'kubernetes';
