import { forwardCniPlugins } from '../containerd/cni-plugins.js';
import { isInEffect } from '../containerd/in-effect.js';
import { filesAfter } from '../containerd/node-files.js';
import { containerdPaths, containerdSettingsOf } from '../containerd/settings.js';
import { exists } from '../journal/files.js';
import { writeJournal } from '../journal/journal-file.js';
import { emptyPlan } from '../plan/plan.js';
import type { Agent } from './agent.js';
import { isBadConfig, type Observation } from './observe.js';

/**
 * An earlier agent may have recorded a config as applied although containerd starts no pod with it. So each process checks once, and
 * if need be has the config applied again, which repairs config.toml or reports why it cannot. Returns whether it did so.
 */
export async function reopensForContainerd({ journal, config, isOtherOs }: Observation, agent: Agent): Promise<boolean> {
  const { ports, settings, signal, memory = {} } = agent;
  const wanted = config === undefined || isBadConfig(config) ? undefined : containerdSettingsOf(config);
  // On another system, applying the config again would be an update.
  if (memory.hasCheckedContainerd === true || wanted === undefined || isOtherOs === true) return false;
  if (settings.unmanagedFiles?.includes(containerdPaths.config) || !(await exists(ports.files, containerdPaths.config))) return false;
  await forwardCniPlugins({}, ports.files);
  const isBroken = !(await isInEffect(filesAfter(ports, []), wanted, await ports.containerd?.version(signal)));
  if (isBroken) await writeJournal(ports.files, { ...journal, leftovers: emptyPlan });
  memory.hasCheckedContainerd = true;
  return isBroken;
}
