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
 * Another boot may have come with a fresh /etc, also when nobody ordered an update here. Where units of the applied config are gone,
 * all of it is written again, whatever newer config waits for an order: until then the node has no kubelet that could be drained.
 */
export async function lookAfterBoot(journal: Journal, ports: Ports, settings: Settings): Promise<Journal> {
  if (journal.applied === undefined) return journal;
  const bootID = await ports.host.bootID();
  if (journal.seenBoot === bootID) return journal;
  const seen = { ...journal, seenBoot: bootID };
  const next = (await withLostConfig(withoutJobs(seen), journal.applied, bootID, ports, settings)) ?? seen;
  if (next !== seen) ports.logger.info({ boot: bootID }, 'units of the applied config are missing; applying it again');
  await writeJournal(ports.files, next);
  return next;
}

/** Units that lost their files have to be restarted, whatever was done for them before. */
const withoutJobs = ({ jobs: _, run, ...journal }: Journal): Journal => ({ ...journal, ...(run && { run: { ...run, jobs: [] } }) });

/** Answers undefined where nothing is gone. */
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
  const failed = run?.failure === undefined ? undefined : await configIn(await ports.files.read(paths.inProgress));
  // A failed update may have removed units of the old config, and may not have come to those of the new one.
  if (!(await hasLostUnits(config, failed, ports.files, settings))) return undefined;
  const plan = await withLost(emptyPlan, config, ports, settings);
  if (run === undefined || failed === undefined) return withRestoration(journal, applied, text, plan, ports);
  const leftovers = mergeLeftovers(journal.leftovers, plan);
  return { ...journal, leftovers, run: reopened(run, await withLost(run.plan, failed, ports, settings), bootID) };
}

async function configIn(text: Uint8Array | undefined): Promise<OperatingSystemConfig | undefined> {
  const config = text === undefined ? undefined : await readConfig(text);
  return config === undefined || isBadConfig(config) ? undefined : config;
}

/** The failure is told already: of the steps that are due after one, only those that write the config are left. */
const reopened = (run: Run, plan: Plan, bootID: string): Run => ({
  ...run,
  plan,
  writtenOn: bootID,
  commanded: [],
  done: run.done.filter((name) => !rewriting.includes(name)),
  finished: false,
});

/** In the middle of another config, what is on the node is neither the old config nor the new one: the next run does it. */
async function withRestoration(journal: Journal, applied: string, text: Uint8Array, plan: Plan, ports: Ports): Promise<Journal> {
  const { run, ...rest } = journal;
  if (run?.failure !== undefined) return { ...journal, leftovers: mergeLeftovers(journal.leftovers, plan) };
  if (run?.finished === false && run.restores !== true)
    return { ...rest, leftovers: mergeLeftovers(await sweepLeftovers(journal.leftovers, run, ports), plan) };
  await ports.files.write(paths.inProgress, text, 0o600);
  return {
    ...rest,
    run: { id: `restoration/${applied.slice(0, 12)}`, checksum: applied, plan, done: [], finished: false, restores: true },
  };
}
