import { forwardCniPlugins } from '../containerd/cni-plugins.js';
import { patchConfigToml } from '../containerd/config-toml.js';
import { findFault, inFile } from '../containerd/in-effect.js';
import { filesAfter, withConfigToml } from '../containerd/node-files.js';
import { containerdPaths, containerdSettingsOf } from '../containerd/settings.js';
import { readText } from '../journal/files.js';
import { writeJournal } from '../journal/journal-file.js';
import type { Journal } from '../journal/journal.js';
import { readApplied, usable } from '../journal/last-applied.js';
import { emptyPlan } from '../plan/plan.js';
import type { Ports } from '../ports.js';
import type { Agent } from './agent.js';

const source = 'containerd';

/**
 * Where Debian keeps its CNI plugins. A config.toml that has been patched or replaced no longer
 * names this directory, so nothing shows whether it is needed.
 */
const debianCniFolder = '/usr/lib/cni';

/**
 * Compares containerd's files with the applied config, once per process and config, and again while
 * they are wrong. An import may override a setting, or the file on disk may keep pods from
 * starting. A fault shows on the Node but blocks nothing.
 *
 * @param mayRepair whether the config may be applied again without a drain
 * @returns whether the journal now asks for that
 */
export async function checkContainerd(
  journal: Journal,
  mayRepair: boolean,
  agent: Agent,
): Promise<boolean> {
  const { ports, signal, memory = {} } = agent;
  // While a config is half applied, the files match neither the old config nor the new one.
  if (journal.leftovers !== undefined || memory.containerdCheckedFor === journal.applied) {
    return false;
  }
  try {
    if (await needsRepair(mayRepair && memory.hasRepairedContainerd !== true, agent)) {
      await writeJournal(ports.files, { ...journal, leftovers: emptyPlan });
      memory.hasRepairedContainerd = true;
      return true;
    }
    memory.containerdCheckedFor = journal.applied;
    ports.problems?.clear(source);
  } catch (error) {
    signal.throwIfAborted();
    ports.problems?.report(source, error);
  }
  return false;
}

/**
 * A run reports containerd's faults itself. An earlier finding about the same file would hide them.
 */
export const forgetContainerdFault = ({ problems }: Ports): void => problems?.clear(source);

/** @throws ProblemError for a fault that is not going to be repaired */
async function needsRepair(
  mayRepair: boolean,
  { ports, settings: { unmanagedFiles = [] }, signal }: Agent,
): Promise<boolean> {
  const text = unmanagedFiles.includes(containerdPaths.config)
    ? undefined
    : await readText(ports.files, containerdPaths.config);
  const settings =
    text === undefined ? undefined : containerdSettingsOf(usable(await readApplied(ports.files)));
  if (text === undefined || settings === undefined) return false;
  await forwardCniPlugins([debianCniFolder], ports.files, unmanagedFiles).catch(() => undefined);
  const files = filesAfter(ports, []);
  const release = await ports.containerd?.version(signal);
  const fault = await findFault(files, settings, release);
  if (fault === undefined) return false;
  if (!fault.stopsPods || !mayRepair) throw fault.error;
  const repaired = inFile(containerdPaths.config, () => patchConfigToml(text, settings, release));
  const left = await findFault(withConfigToml(files, repaired), settings, release);
  if (left?.stopsPods === true) throw left.error;
  return true;
}
