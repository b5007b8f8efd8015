import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { mergeUnits } from '@gardener-inplace/worker-pool/internal';
import { hostsPath, registryFolder } from '../containerd/settings.js';
import { exists } from '../journal/files.js';
import { writeJournal } from '../journal/journal-file.js';
import type { Journal, Run } from '../journal/journal.js';
import { readApplied, readConfigFile, usable } from '../journal/last-applied.js';
import { paths } from '../paths.js';
import { mergeLeftovers, type Obsolete, withoutObsolete } from '../plan/leftovers.js';
import type { Plan } from '../plan/plan.js';
import { removerFor } from '../plan/wanted-paths.js';
import type { FileSystem, Ports } from '../ports.js';
import { untilHealthy } from '../steps/await-kubelet.js';
import { slowJobs } from '../steps/unit-jobs.js';
import type { Agent } from './agent.js';

/**
 * Abandons a run for a newer config, and records what it changed. Files that only earlier abandoned
 * runs wrote are removed now, so that neither the disk nor the journal grows with every unfinished
 * config.
 */
export async function abandon(
  { run: _, ...journal }: Journal,
  run: Run,
  ports: Ports,
): Promise<void> {
  // A restoration or a failed run may have restarted a unit without all of its files.
  const bootID =
    run.restores === true || run.failure !== undefined ? undefined : await ports.host.bootID();
  const jobs = run.jobs?.map((job) => (job.bootID === bootID ? { ...job, isSlow: true } : job));
  await writeJournal(ports.files, {
    ...journal,
    jobs: slowJobs(jobs),
    leftovers: await sweepLeftovers(journal.leftovers, run, ports),
  });
}

/** Milliseconds to wait for the kubelet of a first config to become healthy. */
const firstKubeletWait = 30_000;

/**
 * Once the kubelet of a first config works, the node may have pods. So newer configs are compared
 * with that config, although it is unfinished, and wait for a drain if they need one. While the
 * kubelet is broken, each config counts as the first and can correct it.
 */
export async function keepFirstConfig(
  { done }: Run,
  { ports, settings, signal }: Agent,
): Promise<void> {
  if (!done.includes('write-units') || (await readApplied(ports.files)) !== undefined) return;
  const timeouts = {
    ...settings.timeouts,
    kubeletHealth: Math.min(settings.timeouts.kubeletHealth, firstKubeletWait),
  };
  if ((await untilHealthy({ ports, settings: { ...settings, timeouts }, signal })).is !== 'done') {
    return;
  }
  const text = await ports.files.read(paths.inProgress);
  if (text !== undefined) await ports.files.write(paths.lastApplied, text, 0o600);
}

/** Cleans up after an abandoned run, and returns the leftovers that must stay in the journal. */
export async function sweepLeftovers(
  earlier: Plan | undefined,
  run: Run,
  ports: Ports,
): Promise<Plan> {
  const { files } = ports;
  const inUse = [await readApplied(files), await readConfigFile(files, paths.inProgress)].flatMap(
    (config) => usable(config) ?? [],
  );
  const obsolete = await cleanUp(run.plan, inUse, ports);
  return withoutObsolete(mergeLeftovers(earlier, run.plan), obsolete);
}

/**
 * A crash at the start of a run leaves its config on disk. If that config is withdrawn, no later
 * run replaces it.
 */
export async function forgetUnstarted({ run }: Journal, files: FileSystem): Promise<void> {
  if (run?.failure !== undefined) return;
  const stored = await files.read(paths.inProgress);
  const applied = await files.read(paths.lastApplied);
  if (stored && applied && Buffer.compare(stored, applied) !== 0) {
    await files.write(paths.inProgress, applied, 0o600);
  }
}

async function cleanUp(
  plan: Plan,
  inUse: readonly OperatingSystemConfig[],
  ports: Ports,
): Promise<Obsolete> {
  const { files } = ports;
  const remove = await removerFor(inUse, ports);
  const removed: string[] = [];
  const candidates = [...plan.files.removed, ...(plan.containerd?.registries ?? []).map(hostsPath)];
  for (const path of candidates) {
    // A file that cannot be removed stays in the journal. It must not block the newer config.
    if (await remove(path).catch(() => false)) removed.push(path);
  }
  const registries = (plan.containerd?.registries ?? []).filter((upstream) =>
    removed.includes(hostsPath(upstream)),
  );
  for (const upstream of registries) await files.removeEmptyDirectory(registryFolder(upstream));
  return { files: removed, registries, ...(await goneUnits(plan, inUse, files)) };
}

/** Units and drop-ins are removed early in a run, so it is enough to forget those that are gone. */
async function goneUnits(
  { units: { changed, removed } }: Plan,
  inUse: readonly OperatingSystemConfig[],
  files: FileSystem,
): Promise<Pick<Obsolete, 'units' | 'dropIns'>> {
  const named = new Set(inUse.flatMap((config) => mergeUnits(config)).map(({ name }) => name));
  const units: string[] = [];
  const dropIns: string[] = [];
  for (const unit of [...changed, ...removed]) {
    const own = unit.dropIns.map((dropIn) => `${unit.name}.d/${dropIn}`);
    for (const path of own) if (await sweepIfMissing(files, path)) dropIns.push(path);
    if (own.length > 0) await files.removeEmptyDirectory(`${paths.units}/${unit.name}.d`);
    const isGone =
      own.every((path) => dropIns.includes(path)) &&
      (unit.isOurs
        ? await sweepIfMissing(files, unit.name)
        : !(await exists(files, `${paths.units}/${unit.name}`)));
    if (isGone && !named.has(unit.name)) units.push(unit.name);
  }
  return { units, dropIns };
}

/**
 * Whether a unit file or drop-in is missing. Removing it anyway clears the temporary file of an
 * interrupted write.
 */
async function sweepIfMissing(files: FileSystem, name: string): Promise<boolean> {
  const path = `${paths.units}/${name}`;
  if (await exists(files, path)) return false;
  await files.remove(path);
  return true;
}
