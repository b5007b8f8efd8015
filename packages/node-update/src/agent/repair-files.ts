// After a crash, a file system may come back with an older, empty or truncated copy of a file
// (https://github.com/gardener/gardener/issues/10819). So after each boot, the agent compares the
// inline files, units and drop-ins with the applied config, and writes those again that differ.
//
// A repair is not a run, so that a unit that does not start cannot hold up a newer config.
import type { OperatingSystemConfig, Unit } from '@gardener-inplace/api';
import { collectFiles, mergeUnits, secretChecksum } from '@gardener-inplace/worker-pool/internal';
import {
  containerdPaths,
  containerdSettingsOf,
  hostsPath,
  registriesOf,
} from '../containerd/settings.js';
import { readText } from '../journal/files.js';
import { writeJournal } from '../journal/journal-file.js';
import type { Journal } from '../journal/journal.js';
import { readConfigFile, usable } from '../journal/last-applied.js';
import { kubeletUnit, paths } from '../paths.js';
import { withEverything } from '../plan/plan-change.js';
import { emptyPlan, type Plan } from '../plan/plan.js';
import { pathsOfUnit } from '../plan/wanted-paths.js';
import type { FileSystem } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import { UnitBusy } from '../problems/problem.js';
import type { Settings } from '../settings.js';
import { readUnitState } from '../steps/unit-jobs.js';
import { defaultMode, inlineContent } from '../steps/write-files.js';
import { unitMode } from '../steps/write-units.js';
import type { Agent } from './agent.js';
import type { Desired } from './observe.js';

interface AppliedFile {
  readonly path: string;
  readonly content: Buffer;
  readonly mode: number;
}

const source = 'repair';

/**
 * Repairs the files that a boot has damaged, and returns the journal. An unfinished run comes
 * first, because only its end decides what is applied. A file that cannot be written is reported,
 * and tried again in the next pass.
 */
export async function repairFiles(
  journal: Journal,
  desired: Desired,
  agent: Agent,
): Promise<Journal> {
  const { ports } = agent;
  const { mustCompareFiles, damagedFiles = [], ...otherFields } = journal;
  if (journal.run?.finished === false) return journal;
  if (mustCompareFiles !== true && damagedFiles.length === 0) return journal;

  const config = await findAppliedConfig(journal, desired, ports.files);
  if (config === undefined) return journal;

  const damaged: AppliedFile[] = [];
  for (const file of await listRepairableFiles(config, journal.leftovers, agent)) {
    const isKnown = damagedFiles.includes(file.path);
    if (isKnown || (mustCompareFiles && !(await isIntact(file, ports.files)))) damaged.push(file);
  }

  // Once a file is written, only the journal shows that its units have yet to be restarted.
  if (mustCompareFiles && damaged.length > 0) {
    await writeJournal(ports.files, { ...otherFields, damagedFiles: damaged.map(pathOf) });
  }
  const repaired = await writeAgain(damaged, agent);
  if (repaired.length > 0) await putIntoEffect(repaired, config, agent);

  const remaining = damaged.map(pathOf).filter((path) => !repaired.includes(path));
  const next = remaining.length === 0 ? otherFields : { ...otherFields, damagedFiles: remaining };
  await writeJournal(ports.files, next);
  return next;
}

/**
 * Returns the config that has the journal's checksum, if any is left. The crash may have hit the
 * agent's copy too, and a stale copy would overwrite sound files.
 */
async function findAppliedConfig(
  { applied }: Journal,
  desired: Desired,
  files: FileSystem,
): Promise<OperatingSystemConfig | undefined> {
  if (desired.checksum === applied) return usable(desired.config);

  const copy = await readText(files, paths.lastApplied);
  if (copy === undefined || secretChecksum(copy) !== applied) return undefined;
  return usable(await readConfigFile(files, paths.lastApplied));
}

const pathOf = ({ path }: AppliedFile): string => path;

async function isIntact({ path, content }: AppliedFile, files: FileSystem): Promise<boolean> {
  const present = await files.read(path).catch(() => undefined);
  return present !== undefined && content.equals(present);
}

/** The files whose content the agent knows for certain. */
async function listRepairableFiles(
  config: OperatingSystemConfig,
  leftovers: Plan | undefined,
  { ports, settings }: Agent,
): Promise<readonly AppliedFile[]> {
  const hostName = await ports.host.hostname();
  const managed = listTouchedPaths(withEverything(emptyPlan, config, hostName, settings));
  // A failed or abandoned run may have left the content of another config in these.
  const halfApplied = listTouchedPaths(leftovers ?? emptyPlan);

  return [...collectInlineFiles(config, hostName).values()]
    .filter(({ path }) => managed.includes(path) && !halfApplied.includes(path))
    .filter(({ path }) => !isChangedOnPurpose(path, config, settings));
}

/** By path. As in a run, the last entry for a path wins, and units come after files. */
function collectInlineFiles(
  config: OperatingSystemConfig,
  hostName: string,
): ReadonlyMap<string, AppliedFile> {
  const files = new Map<string, AppliedFile>();
  const add = (path: string, content: Uint8Array | string, mode: number): void => {
    files.set(path, { path, content: Buffer.from(content), mode });
  };
  for (const { path, content, permissions } of collectFiles(config, hostName)) {
    if (content.inline === undefined) files.delete(path);
    else add(path, inlineContent(content.inline), permissions ?? defaultMode);
  }
  for (const { name, content, dropIns = [] } of mergeUnits(config)) {
    if (content !== undefined) add(`${paths.units}/${name}`, content, unitMode);
    for (const dropIn of dropIns) {
      add(`${paths.units}/${name}.d/${dropIn.name}`, dropIn.content, unitMode);
    }
  }
  return files;
}

const listTouchedPaths = ({ files, units }: Plan): readonly string[] => [
  ...files.changed,
  ...files.removed,
  ...[...units.changed, ...units.removed].flatMap(({ name, dropIns }) => [
    `${paths.units}/${name}`,
    ...dropIns.map((dropIn) => `${paths.units}/${name}.d/${dropIn}`),
  ]),
  ...units.removedDropIns.map(({ unit, dropIn }) => `${paths.units}/${unit}.d/${dropIn}`),
];

/** Whether the agent or the kubelet edits, renews or removes the file after it was applied. */
function isChangedOnPurpose(
  path: string,
  config: OperatingSystemConfig,
  { agentKubeconfig }: Settings,
): boolean {
  const changing: readonly string[] = [
    agentKubeconfig,
    paths.bootstrapToken,
    paths.kubeletKubeconfig,
    paths.kubeletBootstrapKubeconfig,
    paths.cpuManagerState,
    ...(containerdSettingsOf(config) === undefined ? [] : [containerdPaths.config]),
    ...registriesOf(config).map(({ upstream }) => hostsPath(upstream)),
  ];
  return changing.includes(path) || path.startsWith(`${paths.kubeletPki}/`);
}

/** Returns the paths of the files that could be written. */
async function writeAgain(
  damaged: readonly AppliedFile[],
  { ports, signal }: Agent,
): Promise<readonly string[]> {
  const repaired: string[] = [];
  const errors: unknown[] = [];
  for (const { path, content, mode } of damaged) {
    try {
      await ports.files.write(path, content, mode);
      ports.logger.info({ path }, 'repaired a file that differed from the applied config');
      repaired.push(path);
    } catch (error) {
      signal.throwIfAborted();
      ports.logger.error({ path, detail: errorDetail(error) }, 'cannot repair a file');
      errors.push(error);
    }
  }
  if (errors.length === 0) ports.problems?.clear(source);
  else ports.problems?.report(source, new AggregateError(errors));
  return repaired;
}

/** Failures are only logged, because the periodic tasks report on tokens and units. */
async function putIntoEffect(
  repaired: readonly string[],
  config: OperatingSystemConfig,
  agent: Agent,
): Promise<void> {
  const { ports, settings, signal } = agent;
  const logFailure = (error: unknown): void => {
    signal.throwIfAborted();
    if (error instanceof UnitBusy) return;
    ports.logger.error({ detail: errorDetail(error) }, 'cannot put a repaired file into effect');
  };

  // An inline file may be only the first content of a token.
  await ports.tokens?.sync(signal).catch(logFailure);
  await ports.services.daemonReload().catch(logFailure);

  const hostName = await ports.host.hostname();
  const { commands } = withEverything(emptyPlan, config, hostName, settings).units;
  const shouldRun = ({ name }: Unit): boolean =>
    commands.some(({ unit, command }) => unit === name && command === 'restart');
  const hasRepairedFile = (unit: Unit): boolean =>
    [...pathsOfUnit(unit), ...(unit.filePaths ?? [])].some((path) => repaired.includes(path));

  for (const { name } of mergeUnits(config).filter(shouldRun).filter(hasRepairedFile)) {
    if (await mayRestart(name, agent)) await ports.services.restart(name).catch(logFailure);
    else ports.logger.info({ unit: name }, 'a unit gets its repaired files at its next start');
  }
}

/**
 * A kubelet may have started with other reservations, which only a drained node may change, and
 * pods may use a mount or a socket. Such a unit is only started if it is down.
 */
async function mayRestart(unit: string, { ports }: Agent): Promise<boolean> {
  if (unit !== kubeletUnit && unit.endsWith('.service')) return true;
  const state = await readUnitState(ports.services, unit);
  return state?.activeState === 'inactive' || state?.activeState === 'failed';
}
