import { isSharedConfigNewer, journalAfterTakeover } from '../decide/recovery.js';
import { exists, readText } from '../journal/files.js';
import { writeJournal } from '../journal/journal-file.js';
import type { Journal } from '../journal/journal.js';
import {
  readApplied,
  readConfigFile,
  shareApplied,
  sharedHeader,
  usable,
} from '../journal/last-applied.js';
import { paths } from '../paths.js';
import type { FileSystem, Ports } from '../ports.js';

/**
 * Catches up with what gardener-node-agent did since this agent last ran. Its files are replaced or
 * removed last, so a crash only repeats the takeover.
 */
export async function takeOver(journal: Journal, { files, api, logger }: Ports): Promise<Journal> {
  const shared = await readText(files, paths.foreignLastApplied);
  const changes = await readText(files, paths.foreignChanges);
  const isForeign = shared !== undefined && !shared.startsWith(sharedHeader);
  if (!isForeign && changes === undefined) return journal;
  const facts = {
    node: await api.getNode(),
    hasApplied:
      isForeign && usable(await readConfigFile(files, paths.foreignLastApplied)) !== undefined,
    // That file is not written atomically, so it may not parse as a whole.
    workedOn: /^operatingSystemConfigChecksum: "?(\w+)/m.exec(changes ?? '')?.[1],
  };
  if (isForeign && isSharedConfigNewer(journal, facts)) {
    logger.info({ path: paths.foreignLastApplied }, 'taking over from gardener-node-agent');
    await files.write(paths.lastApplied, shared, 0o600);
  }
  const next = journalAfterTakeover(journal, facts);
  await writeJournal(files, next);
  if (isForeign) await shareOwnCopy(files);
  // If gardener-node-agent comes back, it must compare the configs again instead of resuming an
  // outdated list.
  await files.remove(paths.foreignChanges);
  return next;
}

/**
 * Puts the shared file back if it is missing, so that gardener-node-agent does not mistake the node
 * for a new one.
 */
export async function keepShared(journal: Journal, files: FileSystem): Promise<Journal> {
  if (journal.applied === undefined) return journal;
  if (!(await exists(files, paths.foreignLastApplied))) await shareOwnCopy(files);
  if (journal.sharesConfig === true) return journal;
  const next = { ...journal, sharesConfig: true };
  await writeJournal(files, next);
  return next;
}

async function shareOwnCopy(files: FileSystem): Promise<void> {
  const applied = usable(await readApplied(files));
  if (applied !== undefined) await shareApplied(files, applied);
}
