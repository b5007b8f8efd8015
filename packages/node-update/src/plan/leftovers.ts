import type { Unit } from '@gardener-inplace/api';
import type { InPlaceFlags } from '@gardener-inplace/worker-pool';
import { diffUnits } from '@gardener-inplace/worker-pool/internal';
import type { Plan, TouchedUnit } from './plan.js';

export interface WantedFilesAndUnits {
  readonly files: readonly string[];
  readonly units: readonly Unit[];
}

/**
 * What a new plan must do besides, because an abandoned run may have done part of the old one.
 * Against the last applied config a revert is no change at all, so the places that the old plan
 * touched are gone through again: wanted ones are written, others removed.
 */
export function withLeftovers(plan: Plan, leftovers: Plan, wanted: WantedFilesAndUnits): Plan {
  const files = splitByWanted(
    [...leftovers.files.changed, ...leftovers.files.removed],
    (path) => path,
    wanted.files,
  );
  const touched = byName([...leftovers.units.removed, ...leftovers.units.changed]);
  const units = splitByWanted(
    touched,
    ({ name }) => name,
    wanted.units.map(({ name }) => name),
  );
  // A restart may be due without a change of the unit, as for containerd's config.toml.
  const due = new Set([
    ...units.wanted.map(({ name }) => name),
    ...leftovers.units.commands.map(({ unit }) => unit),
  ]);
  const rewritten = wanted.units.filter(({ name }) => due.has(name));
  const commanded = new Set(plan.units.commands.map(({ unit }) => unit));
  return {
    flags: mergeFlags(plan.flags, leftovers.flags),
    files: {
      changed: union(plan.files.changed, files.wanted),
      removed: union(plan.files.removed, files.unwanted),
    },
    units: {
      changed: byName([...plan.units.changed, ...units.wanted]),
      removed: byName([...plan.units.removed, ...units.unwanted]),
      removedDropIns: [
        ...plan.units.removedDropIns,
        ...rewritten.flatMap((unit) => unwantedDropIns(unit, touched)),
      ],
      commands: [
        ...plan.units.commands,
        ...diffUnits([], rewritten, []).commands.flatMap(({ name, command }) =>
          commanded.has(name) ? [] : [{ unit: name, command }],
        ),
      ],
    },
    ...mergeContainerdPlans(plan, leftovers),
    restartsAgent: plan.restartsAgent || leftovers.restartsAgent,
  };
}

/** Both, for a run abandoned after another one that was abandoned. */
export const mergeLeftovers = (older: Plan | undefined, newer: Plan): Plan =>
  older === undefined
    ? newer
    : {
        flags: mergeFlags(older.flags, newer.flags),
        files: {
          changed: union(older.files.changed, newer.files.changed),
          removed: union(older.files.removed, newer.files.removed),
        },
        units: {
          changed: byName([...older.units.changed, ...newer.units.changed]),
          removed: byName([...older.units.removed, ...newer.units.removed]),
          removedDropIns: distinct([...older.units.removedDropIns, ...newer.units.removedDropIns]),
          commands: distinct([...older.units.commands, ...newer.units.commands]),
        },
        ...mergeContainerdPlans(older, newer),
        restartsAgent: older.restartsAgent || newer.restartsAgent,
      };

const mergeContainerdPlans = (
  { containerd: one }: Plan,
  { containerd: other }: Plan,
): Pick<Plan, 'containerd'> =>
  (one ?? other)
    ? { containerd: { registries: union(one?.registries ?? [], other?.registries ?? []) } }
    : {};

/** What is gone from the disk and need not be remembered. */
export interface Obsolete {
  readonly files: readonly string[];
  readonly units: readonly string[];
  /** As `UNIT.d/NAME`. */
  readonly dropIns: readonly string[];
  readonly registries: readonly string[];
}

export function withoutObsolete(
  { files, units, containerd, ...plan }: Plan,
  obsolete: Obsolete,
): Plan {
  const hasDropIn = (unit: string, dropIn: string): boolean =>
    !obsolete.dropIns.includes(`${unit}.d/${dropIn}`);
  const remaining = (touched: readonly TouchedUnit[]): readonly TouchedUnit[] =>
    touched
      .filter(({ name }) => !obsolete.units.includes(name))
      .map((unit) => ({
        ...unit,
        dropIns: unit.dropIns.filter((dropIn) => hasDropIn(unit.name, dropIn)),
      }));
  return {
    ...plan,
    files: {
      changed: without(files.changed, obsolete.files),
      removed: without(files.removed, obsolete.files),
    },
    units: {
      changed: remaining(units.changed),
      removed: remaining(units.removed),
      removedDropIns: units.removedDropIns.filter(({ unit, dropIn }) => hasDropIn(unit, dropIn)),
      commands: units.commands.filter(({ unit }) => !obsolete.units.includes(unit)),
    },
    ...(containerd && {
      containerd: { registries: without(containerd.registries, obsolete.registries) },
    }),
  };
}

const without = (names: readonly string[], others: readonly string[]): readonly string[] =>
  names.filter((name) => !others.includes(name));

function splitByWanted<T>(
  entries: readonly T[],
  nameOf: (entry: T) => string,
  wanted: readonly string[],
) {
  const names = new Set(wanted);
  return {
    wanted: entries.filter((entry) => names.has(nameOf(entry))),
    unwanted: entries.filter((entry) => !names.has(nameOf(entry))),
  };
}

const unwantedDropIns = ({ name, dropIns = [] }: Unit, touched: readonly TouchedUnit[]) =>
  touched
    .filter((unit) => unit.name === name)
    .flatMap((unit) => unit.dropIns)
    .filter((dropIn) => !dropIns.some((wanted) => wanted.name === dropIn))
    .map((dropIn) => ({ unit: name, dropIn }));

const union = (first: readonly string[], second: readonly string[]): readonly string[] => [
  ...new Set([...first, ...second]),
];

/** Every abandoned run adds its own: the journal must not grow with their number. */
const distinct = <T>(entries: readonly T[]): readonly T[] => [
  ...new Map(entries.map((entry) => [JSON.stringify(entry), entry])).values(),
];

/** A unit that was touched twice: ours if it ever was, with every drop-in it had. */
function byName(units: readonly TouchedUnit[]): readonly TouchedUnit[] {
  const merged = new Map<string, TouchedUnit>();
  for (const unit of units) {
    const known = merged.get(unit.name);
    merged.set(
      unit.name,
      known === undefined
        ? unit
        : {
            ...unit,
            isOurs: known.isOurs || unit.isOurs,
            dropIns: union(known.dropIns, unit.dropIns),
          },
    );
  }
  return [...merged.values()];
}

/**
 * The operating system is compared with the running one, so an abandoned update leaves nothing to
 * remember.
 */
const mergeFlags = (plan: InPlaceFlags, leftovers: InPlaceFlags): InPlaceFlags => ({
  operatingSystem: plan.operatingSystem,
  kubelet: {
    minorVersion: plan.kubelet.minorVersion || leftovers.kubelet.minorVersion,
    config: plan.kubelet.config || leftovers.kubelet.config,
    cpuManagerPolicy: plan.kubelet.cpuManagerPolicy || leftovers.kubelet.cpuManagerPolicy,
  },
  certificateAuthoritiesRotation: {
    kubelet:
      plan.certificateAuthoritiesRotation.kubelet ||
      leftovers.certificateAuthoritiesRotation.kubelet,
    nodeAgent:
      plan.certificateAuthoritiesRotation.nodeAgent ||
      leftovers.certificateAuthoritiesRotation.nodeAgent,
  },
  serviceAccountKeyRotation: plan.serviceAccountKeyRotation || leftovers.serviceAccountKeyRotation,
});
