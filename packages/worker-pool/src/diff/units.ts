import { toPlain, type Input, type OperatingSystemConfig, type Unit } from '@gardener-inplace/api';
import { isAbsent, listOf, sameContent } from '../values.js';

type DropIn = NonNullable<Unit['dropIns']>[number];

/** The drop-ins of one unit to write and to delete. */
export interface DropInChanges {
  readonly changed: readonly DropIn[];
  readonly deleted: readonly DropIn[];
}

/** A unit as it is desired, with the drop-ins that differ from the applied ones. */
export type ChangedUnit = Unit & { readonly dropInsChanges: DropInChanges };

/** What systemd must do with a changed unit: restart it, or stop it if it is disabled. */
export interface UnitCommand {
  readonly name: string;
  readonly command: 'restart' | 'stop';
}

/** The units to write and remove, and the commands that follow. */
export interface UnitChanges {
  /** New or different, or one of their files changed. */
  readonly changed: readonly ChangedUnit[];
  /** Removed units. For a unit without `content`, only its drop-ins are removed. */
  readonly deleted: readonly Unit[];
  /** What to do with the changed units once their files are written. */
  readonly commands: readonly UnitCommand[];
}

/**
 * Merges the OS extension's units into the control plane's, by name. The extension's fields win,
 * except that drop-ins and file paths are appended.
 *
 * ```ts
 * mergeUnits({
 *   spec: { units: [{ name: 'a', enable: true }] },
 *   status: { extensionUnits: [{ name: 'a', content: '#' }] },
 * });
 * // [{ name: 'a', enable: true, content: '#' }]
 * ```
 * @source gardener-node-agent, `mergeUnits`
 */
export function mergeUnits(oscInput: Input<OperatingSystemConfig>): readonly Unit[] {
  const osc = toPlain<OperatingSystemConfig>(oscInput);
  const merged = new Map<string, Unit>();
  for (const unit of [...listOf(osc?.spec?.units), ...listOf(osc?.status?.extensionUnits)]) {
    const base = merged.get(unit.name);
    merged.set(unit.name, base === undefined ? unit : mergeUnit(base, unit));
  }
  return [...merged.values()];
}

const mergeUnit = (base: Unit, extension: Unit): Unit => {
  const dropIns = [...listOf(base.dropIns), ...listOf(extension.dropIns)];
  const filePaths = [...listOf(base.filePaths), ...listOf(extension.filePaths)];
  const set = Object.fromEntries(Object.entries(extension).filter(([, value]) => !isAbsent(value)));
  return {
    ...base,
    ...set,
    ...(dropIns.length > 0 ? { dropIns } : {}),
    ...(filePaths.length > 0 ? { filePaths } : {}),
  };
};

/**
 * Computes the unit changes. A changed unit is restarted, or stopped if disabled. It is never just
 * started, because a running unit would keep its old files. For whole configurations, use
 * `diffOperatingSystemConfig`.
 *
 * ```ts
 * const files = diffFiles(collectFiles(applied, host), collectFiles(desired, host));
 * diffUnits(mergeUnits(applied), mergeUnits(desired), files.changed.map(({ path }) => path));
 * ```
 * @param changedPaths paths of files that change in the same step
 * @source gardener-node-agent, `computeUnitDiffs`
 */
export function diffUnits(
  applied: readonly Unit[],
  desired: readonly Unit[],
  changedPaths: readonly string[],
): UnitChanges {
  const before = new Map(listOf(applied).map((unit) => [unit.name, unit]));
  const wanted = listOf(desired);
  const names = new Set(wanted.map(({ name }) => name));
  const isChanged = (unit: Unit): boolean =>
    !sameContent(unit, before.get(unit.name)) ||
    listOf(unit.filePaths).some((path) => changedPaths.includes(path));
  const changed = wanted.filter(isChanged);
  return {
    changed: changed.map((unit) => ({
      ...unit,
      dropInsChanges: diffDropIns(listOf(before.get(unit.name)?.dropIns), listOf(unit.dropIns)),
    })),
    deleted: listOf(applied).filter(({ name }) => !names.has(name)),
    commands: changed.map(({ name, enable, command }) => ({
      name,
      command: enable === false || command === 'stop' ? 'stop' : 'restart',
    })),
  };
}

const diffDropIns = (applied: readonly DropIn[], desired: readonly DropIn[]): DropInChanges => {
  const before = new Map(applied.map((dropIn) => [dropIn.name, dropIn]));
  const names = new Set(desired.map(({ name }) => name));
  return {
    changed: desired.filter((dropIn) => !sameContent(dropIn, before.get(dropIn.name))),
    deleted: applied.filter(({ name }) => !names.has(name)),
  };
};
