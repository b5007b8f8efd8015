import { rebuiltJournal } from '../decide/recovery.js';
import { damagedState, parseJournal, writeJournal } from '../journal/journal-file.js';
import { emptyJournal, type Journal } from '../journal/journal.js';
import { readApplied, readConfigFile, usable } from '../journal/last-applied.js';
import { monotonic } from '../monotonic.js';
import { paths } from '../paths.js';
import { mergeLeftovers } from '../plan/leftovers.js';
import type { Plan } from '../plan/plan.js';
import type { Agent } from './agent.js';
import { planFor } from './observe.js';

/**
 * Milliseconds before a damaged journal is rebuilt. Meanwhile the Node shows the problem, and a
 * pending reboot can happen.
 */
const rebuildDelay = 60_000;

/**
 * Reads the journal. If it or the config of its run is damaged, rejects for a minute and then
 * rebuilds it.
 */
export async function openJournal(agent: Agent): Promise<Journal> {
  const { ports, memory = {} } = agent;
  const { files, clock } = ports;
  const bytes = await files.read(paths.journal);
  const journal = bytes === undefined ? emptyJournal : parseJournal(bytes);
  const hasLostConfig =
    journal?.run?.finished === false &&
    usable(await readConfigFile(files, paths.inProgress)) === undefined;
  if (journal !== undefined && !hasLostConfig) {
    memory.damagedSince = undefined;
    return journal;
  }
  memory.damagedSince ??= monotonic(clock);
  if (monotonic(clock) - memory.damagedSince < rebuildDelay) {
    throw damagedState(hasLostConfig ? paths.inProgress : paths.journal);
  }
  await files.write(paths.damagedJournal, bytes ?? '', 0o600);
  return rebuild(journal, agent);
}

async function rebuild(old: Journal | undefined, agent: Agent): Promise<Journal> {
  const { files, api, logger } = agent.ports;
  const applied = usable(await readApplied(files));
  const unfinished =
    old?.run === undefined
      ? await lastPlan(agent)
      : mergeLeftovers(old.run.plan, old.leftovers ?? old.run.plan);
  const rebuilt = rebuiltJournal({
    node: await api.getNode(),
    hasApplied: applied !== undefined,
    unfinished,
  });
  // Whatever damaged the journal may have damaged other files too.
  const journal = { ...rebuilt, mustCompareFiles: true };
  await writeJournal(files, journal);
  // A run that only reports a failure still needs a config, to restore a fresh /etc from.
  if (old !== undefined) {
    await files.write(paths.inProgress, JSON.stringify(applied ?? { spec: {} }), 0o600);
  }
  logger.info({ copy: paths.damagedJournal }, 'rebuilt the journal');
  return journal;
}

async function lastPlan({ ports, settings }: Agent): Promise<Plan | undefined> {
  const config = usable(await readConfigFile(ports.files, paths.inProgress));
  const plan =
    config && (await planFor(await readApplied(ports.files), config, undefined, ports, settings));
  return plan === undefined || 'code' in plan ? undefined : plan;
}
