import type { Unit } from '@gardener-inplace/api';
import { mergeUnits } from '@gardener-inplace/worker-pool/internal';
import { paths } from '../paths.js';
import type { TouchedUnit } from '../plan/plan.js';
import { type Remove, removerFor } from '../plan/wanted-paths.js';
import type { Ports } from '../ports.js';
import { recordStartedUnits } from './started-units.js';
import { done, type Step, type StepContext } from './step.js';
import { isPending, runJobs } from './unit-jobs.js';

export const unitMode = 0o600;
const unitPath = (unit: string): string => `${paths.units}/${unit}`;
const removalKey = ({ run }: StepContext): string => `${run().id}/removal`;
const dropInFolder = (unit: string): string => `${unitPath(unit)}.d`;

/**
 * Unit files, drop-ins and enablement; nothing is restarted yet. Only drop-ins of ours are ever
 * removed.
 */
export const writeUnits: Step = {
  name: 'write-units',
  // A file may lie where units are looked for.
  isNeeded: ({ plan: { units, files } }) =>
    units.changed.length +
      units.removed.length +
      units.removedDropIns.length +
      files.changed.length +
      files.removed.length >
    0,
  carryOut: async (context) => {
    const { ports, run, config, settings } = context;
    await recordStartedUnits(context);
    // Nothing is written again while a job of an earlier pass is still running.
    const key = removalKey(context);
    await runJobs(
      context,
      (run().jobs ?? [])
        .filter((job) => job.key === key && isPending(job))
        .map(({ unit, command }) => ({ unit, command, key })),
    );
    const { units } = run().plan;
    const changed = new Set(units.changed.map(({ name }) => name));
    for (const unit of mergeUnits(config).filter(({ name }) => changed.has(name))) {
      await writeUnit(unit, ports, settings.ownUnit);
    }
    const remove = await removerFor([config], ports);
    for (const { unit, dropIn } of units.removedDropIns) {
      await removeDropIn(unit, dropIn, remove, ports);
    }
    const foreign = [];
    for (const unit of units.removed) {
      if (await removeUnit(unit, remove, context)) foreign.push(unit.name);
    }
    await ports.services.daemonReload();
    // Only now does a unit run without its removed drop-ins.
    await runJobs(
      context,
      foreign.map((unit) => ({ unit, command: 'restart', key })),
    );
    return done;
  },
};

async function writeUnit(unit: Unit, { files, services }: Ports, ownUnit: string): Promise<void> {
  if (unit.content !== undefined) await files.write(unitPath(unit.name), unit.content, unitMode);
  for (const { name, content } of unit.dropIns ?? []) {
    await files.write(`${dropInFolder(unit.name)}/${name}`, content, unitMode);
  }
  await (unit.enable === false && unit.name !== ownUnit
    ? services.disable(unit.name)
    : services.enable(unit.name));
}

async function removeDropIn(
  unit: string,
  dropIn: string,
  remove: Remove,
  { files }: Ports,
): Promise<void> {
  await remove(`${dropInFolder(unit)}/${dropIn}`);
  await files.removeEmptyDirectory(dropInFolder(unit));
}

/** Returns whether the unit is not ours and still exists, so that it must be restarted. */
async function removeUnit(
  { name, isOurs, dropIns }: TouchedUnit,
  remove: Remove,
  context: StepContext,
): Promise<boolean> {
  const { ports } = context;
  const exists = (await ports.files.read(unitPath(name))) !== undefined;
  if (isOurs && exists) {
    await ports.services.disable(name);
    await runJobs(context, [{ unit: name, command: 'stop', key: removalKey(context) }]);
  }
  // Even if it is missing: a write that was interrupted leaves a temporary file.
  if (isOurs) await remove(unitPath(name));
  for (const dropIn of dropIns) await removeDropIn(name, dropIn, remove, ports);
  return !isOurs && exists;
}
