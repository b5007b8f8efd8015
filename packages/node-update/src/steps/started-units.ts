// Tracks the files that each non-service unit was started from. Such a unit is restarted only if
// those files have changed since, because systemd cannot restart a mount that is in use, and the
// restart of a socket or a swap disturbs its users. Services are always restarted, because they may
// have read files that their units do not name.
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { isRecord, parseJson } from '@gardener-inplace/api/internal';
import { collectFiles } from '@gardener-inplace/worker-pool/internal';
import { readText } from '../journal/files.js';
import { paths } from '../paths.js';
import type { FileSystem } from '../ports.js';
import type { StepContext } from './step.js';
import { collectUnitDefinitions } from './unit-definitions.js';
import { isPending, readUnitState } from './unit-jobs.js';

/**
 * The disk alone cannot tell, because an earlier run may have written a unit's files and then
 * failed to restart it.
 */
const startedUnitsPath = posix.join(posix.dirname(paths.journal), 'started-units.json');

/** The hash of each file, by its path. */
type FileHashes = Readonly<Record<string, string>>;

interface StartedUnit {
  readonly unit: string;
  readonly bootID: string;
  /** systemd's ID for this start of the unit, if it has one. */
  readonly invocation?: string | undefined;
  readonly hashes: FileHashes;
}

/**
 * Records the files of the running units that the plan restarts. A unit without a record is assumed
 * to run from the files that are on the disk now, so call this before any of them is written.
 */
export async function recordStartedUnits(context: StepContext): Promise<readonly StartedUnit[]> {
  const units = unitsToRestart(context);
  if (units.length === 0) return [];
  const { files, host, services } = context.ports;
  const bootID = await host.bootID();
  const before = await readStartedUnits(context, bootID);
  const after = before.filter(({ unit }) => !units.includes(unit));
  for (const unit of units) {
    const state = await readUnitState(services, unit);
    if (state?.activeState === 'inactive' || state?.activeState === 'failed') continue;
    const known = before.find((started) => started.unit === unit);
    const invocation = state?.invocation;
    const isNewStart =
      known?.invocation !== undefined &&
      invocation !== undefined &&
      invocation !== known.invocation;
    const started =
      known === undefined || isNewStart ? { unit, bootID, invocation, hashes: {} } : known;
    // This config may name files that the earlier one did not.
    after.push({ ...started, hashes: { ...(await hashFiles(unit, context)), ...started.hashes } });
  }
  if (JSON.stringify(after) !== JSON.stringify(before)) {
    await files.write(startedUnitsPath, JSON.stringify(after), 0o600);
  }
  return after;
}

/** Drops the records of the units that the run has restarted. */
export async function forgetRestartedUnits(context: StepContext): Promise<void> {
  if (unitsToRestart(context).length === 0) return;
  const { ports, run } = context;
  const restarted = (run().jobs ?? [])
    .filter(({ phase }) => phase === 'done')
    .map(({ unit }) => unit);
  const before = await readStartedUnits(context, await ports.host.bootID());
  const after = before.filter(({ unit }) => !restarted.includes(unit));
  if (after.length < before.length) {
    await ports.files.write(startedUnitsPath, JSON.stringify(after), 0o600);
  }
}

/**
 * Returns the units that the plan would restart, although they are active and were started from the
 * files that are on the disk now.
 */
export async function findNeedlessRestarts(context: StepContext): Promise<readonly string[]> {
  const { ports, run } = context;
  const units = unitsToRestart(context);
  const needless: string[] = [];
  for (const { unit, hashes } of await recordStartedUnits(context)) {
    const isFollowed = run().jobs?.some((job) => job.unit === unit && isPending(job)) ?? false;
    if (isFollowed || !units.includes(unit)) continue;
    const state = await readUnitState(ports.services, unit);
    const onDisk = await hashFiles(unit, context);
    const isUnchanged = Object.entries(onDisk).every(([path, hash]) => hash === hashes[path]);
    if (state?.activeState === 'active' && isUnchanged) needless.push(unit);
  }
  return needless;
}

function unitsToRestart({ run }: StepContext): readonly string[] {
  const restarts = run().plan.units.commands.filter(({ command }) => command === 'restart');
  return restarts.map(({ unit }) => unit).filter((unit) => !unit.endsWith('.service'));
}

async function readStartedUnits(
  { ports }: StepContext,
  bootID: string,
): Promise<readonly StartedUnit[]> {
  const stored = parseJson((await readText(ports.files, startedUnitsPath)) ?? '');
  return Array.isArray(stored)
    ? stored.filter((started) => isRecord(started) && started['bootID'] === bootID)
    : [];
}

/**
 * Hashes the unit file, its wanted and obsolete drop-ins, and the config's files that the unit
 * names.
 */
async function hashFiles(name: string, context: StepContext): Promise<FileHashes> {
  const { config, ports, run } = context;
  const definition = (await collectUnitDefinitions(context)).get(name);
  const configFiles = collectFiles(config, await ports.host.hostname());
  const unitPath = `${paths.units}/${name}`;
  const dropInFolder = `${unitPath}.d/`;
  const wantedDropIns = (definition?.unit.dropIns ?? []).map(
    (dropIn) => dropInFolder + dropIn.name,
  );
  const obsoleteDropIns = run().plan.units.removedDropIns.flatMap(({ unit, dropIn }) =>
    unit === name ? [dropInFolder + dropIn] : [],
  );
  const dropInsAmongFiles = configFiles
    .map(({ path }) => path)
    .filter((path) => path.startsWith(dropInFolder));
  const namedFiles = (definition?.files ?? []).map(({ path }) => path);

  const hashes: Record<string, string> = {};
  for (const path of [
    unitPath,
    ...wantedDropIns,
    ...obsoleteDropIns,
    ...dropInsAmongFiles,
    ...namedFiles,
  ]) {
    hashes[path] = await hashFile(path, ports.files);
  }
  return hashes;
}

async function hashFile(path: string, files: FileSystem): Promise<string> {
  // The path may still be a directory, which the run replaces with a file.
  const content = await files.read(path).catch(() => undefined);
  return content === undefined ? 'absent' : createHash('sha256').update(content).digest('hex');
}
