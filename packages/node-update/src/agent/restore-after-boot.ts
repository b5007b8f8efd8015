import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { writeJournal } from '../journal/journal-file.js';
import type { Journal, Run } from '../journal/journal.js';
import { paths } from '../paths.js';
import { mergeLeftovers } from '../plan/leftovers.js';
import { hasLostUnits, withLost } from '../plan/lost-plan.js';
import { emptyPlan, type Plan } from '../plan/plan.js';
import { isBadConfig, readConfig } from '../plan/read-config.js';
import type { Ports } from '../ports.js';
import type { Settings } from '../settings.js';
import { rewriting } from '../steps/rewrite-config.js';
import { sweepLeftovers } from './abandon.js';

/**
 * Any boot may reset /etc, even without an update. If units of the applied config are missing, that
 * whole config is written again. This comes before a newer config that waits for an order, because
 * a node without a kubelet cannot be drained.
 */
export async function restoreAfterBoot(
  journal: Journal,
  ports: Ports,
  settings: Settings,
): Promise<Journal> {
  if (journal.applied === undefined) return journal;
  const bootID = await ports.host.bootID();
  if (journal.seenBoot === bootID) return journal;
  // A journal that names no boot is that of a first config or a takeover, and shows no new boot.
  const hasBooted = journal.seenBoot !== undefined;
  const bootedJournal = {
    ...journal,
    seenBoot: bootID,
    ...(hasBooted && { mustCompareFiles: true }),
  };
  const next =
    (await withLostConfig(withoutJobs(bootedJournal), journal.applied, bootID, ports, settings)) ??
    bootedJournal;
  if (next !== bootedJournal) {
    ports.logger.info(
      { boot: bootID },
      'units of the applied config are missing; applying it again',
    );
  }
  await writeJournal(ports.files, next);
  return next;
}

/** Units that lost their files must be restarted, so their earlier jobs no longer count. */
const withoutJobs = ({ jobs: _, run, ...journal }: Journal): Journal => ({
  ...journal,
  ...(run && { run: { ...run, jobs: [] } }),
});

/** The journal with the work that restores the lost config. Undefined if nothing is missing. */
async function withLostConfig(
  journal: Journal,
  applied: string,
  bootID: string,
  ports: Ports,
  settings: Settings,
): Promise<Journal | undefined> {
  const text = await ports.files.read(paths.lastApplied);
  const config = await configIn(text);
  if (text === undefined || config === undefined) return undefined;
  const { run } = journal;
  const failed =
    run?.failure === undefined
      ? undefined
      : await configIn(await ports.files.read(paths.inProgress));
  // A failed update may have removed units of the old config, and not yet written those of the new
  // one.
  if (!(await hasLostUnits(config, failed, ports.files, settings))) return undefined;
  const plan = await withLost(emptyPlan, config, ports, settings);
  if (run === undefined || failed === undefined) {
    return withRestoration(journal, applied, text, plan, ports);
  }
  const leftovers = mergeLeftovers(journal.leftovers, plan);
  return {
    ...journal,
    leftovers,
    run: reopened(run, await withLost(run.plan, failed, ports, settings), bootID),
  };
}

async function configIn(text: Uint8Array | undefined): Promise<OperatingSystemConfig | undefined> {
  const config = text === undefined ? undefined : await readConfig(text);
  return config === undefined || isBadConfig(config) ? undefined : config;
}

/**
 * Reopens a failed run for the steps that write the config. Its other steps stay done, so the
 * failure is not reported twice.
 */
const reopened = (run: Run, plan: Plan, bootID: string): Run => ({
  ...run,
  plan,
  writtenOn: bootID,
  commanded: [],
  done: run.done.filter((name) => !rewriting.includes(name)),
  finished: false,
});

/**
 * Starts a run that restores the applied config. If another config is half applied, the files match
 * neither, so the next run restores them.
 */
async function withRestoration(
  journal: Journal,
  applied: string,
  text: Uint8Array,
  plan: Plan,
  ports: Ports,
): Promise<Journal> {
  const { run, ...rest } = journal;
  if (run?.failure !== undefined) {
    return { ...journal, leftovers: mergeLeftovers(journal.leftovers, plan) };
  }
  if (run?.finished === false && run.restores !== true) {
    return {
      ...rest,
      leftovers: mergeLeftovers(await sweepLeftovers(journal.leftovers, run, ports), plan),
    };
  }
  await ports.files.write(paths.inProgress, text, 0o600);
  return {
    ...rest,
    run: {
      id: `restoration/${applied.slice(0, 12)}`,
      checksum: applied,
      plan,
      done: [],
      finished: false,
      restores: true,
    },
  };
}
