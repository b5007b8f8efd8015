import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { collectFiles, mergeUnits } from '@gardener-inplace/worker-pool/internal';
import { exists } from '../journal/files.js';
import type { FileSystem, Ports } from '../ports.js';
import type { Settings } from '../settings.js';
import { listUnmanagedUnits } from './gardener-agent.js';
import type { Plan } from './plan.js';
import { withEverything } from './plan-change.js';
import { pathsOfUnit } from './wanted-paths.js';

/**
 * All of a config, to be written again after a boot, but for what had to be fetched and is still
 * there: its image or Secret may be gone. What the plan changes stays in it.
 */
export async function withLost(
  plan: Plan,
  config: OperatingSystemConfig,
  { host, files }: Pick<Ports, 'host' | 'files'>,
  settings: Settings,
): Promise<Plan> {
  const hostName = await host.hostname();
  const whole = withEverything(plan, config, hostName, settings);
  const kept = await fetchedAndPresent(config, hostName, files);
  const changed = whole.files.changed.filter(
    (path) => !kept.has(path) || plan.files.changed.includes(path),
  );
  return { ...whole, files: { ...whole.files, changed } };
}

/** Paths whose content isn't in the config itself, and that exist. */
export async function fetchedAndPresent(
  config: OperatingSystemConfig,
  hostName: string,
  files: FileSystem,
): Promise<ReadonlySet<string>> {
  const present = new Set<string>();
  for (const { path, content } of collectFiles(config, hostName)) {
    if (content.inline === undefined && (await exists(files, path))) present.add(path);
  }
  return present;
}

/**
 * Whether /etc was reset. Between two configs, only the unit files and drop-ins that both have must
 * be there.
 */
export async function hasLostUnits(
  config: OperatingSystemConfig,
  other: OperatingSystemConfig | undefined,
  files: FileSystem,
  settings: Settings,
): Promise<boolean> {
  const shared = new Set(unitPaths(other ?? config, settings));
  for (const path of unitPaths(config, settings)) {
    if (shared.has(path) && !(await exists(files, path))) return true;
  }
  return false;
}

const unitPaths = (config: OperatingSystemConfig, settings: Settings): readonly string[] =>
  mergeUnits(config)
    .filter(({ name }) => !listUnmanagedUnits(config, settings).includes(name))
    .flatMap(pathsOfUnit);
