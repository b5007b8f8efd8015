// Saves gardener-node-agent, "the original", when our agent takes a node over, and restores it when
// our agent is uninstalled.
import { basename } from 'node:path';
import type { Unit } from '@gardener-inplace/api';
import { StartError } from '@gardener-inplace/kube-runtime';
import { defineConfig } from '@gardener-inplace/kube-runtime/internal';
import { messageOf, paths, readConfig } from '@gardener-inplace/node-update/internal';
import { collectFiles, mergeUnits } from '@gardener-inplace/worker-pool/internal';
import type { Disk } from './disk.js';
import { isOurUnit, layout, unitName } from './layout.js';
import type { InstallTarget } from './switch-over.js';

/** The content of `layout.record`: gardener-node-agent as `install` found it. */
interface InstallationRecord {
  readonly format: 1;
  /** The image that its executable came from. */
  readonly image?: string | undefined;
  /** The content of its unit file. */
  readonly unit?: string | undefined;
  readonly dropIns?: readonly string[] | undefined;
  /**
   * The contents of its config files, by file name. They are saved because it reads
   * `config-VERSION.yaml`, which the next Gardener version removes.
   */
  readonly configs?: Readonly<Record<string, string>>;
}

/** Matches a name without a slash that does not begin with a dot. */
const fileName = { type: 'string', pattern: '^[^/.][^/]*$' };
const recordFormat = defineConfig<InstallationRecord>({
  type: 'object',
  required: ['format'],
  properties: {
    format: { enum: [1] },
    image: { type: 'string' },
    unit: { type: 'string' },
    dropIns: { type: 'array', items: fileName },
    configs: { type: 'object', propertyNames: fileName, additionalProperties: { type: 'string' } },
  },
});

/** gardener-node-agent as the last applied OperatingSystemConfig describes it. */
interface ConfiguredOriginal {
  readonly source?: ImageSource | undefined;
  readonly unit?: Unit | undefined;
}

interface ImageSource {
  readonly image: string;
  readonly filePathInImage: string;
}

/** Whether the path that gardenlet's unit starts is a link to our executable. */
export const isEntryOurs = async (disk: Disk): Promise<boolean> =>
  (await disk.linkTarget(layout.entry)) === basename(layout.executable);

const configFileName = /^config.*\.yaml$/;

export const listOriginalConfigs = async (disk: Disk): Promise<readonly string[]> =>
  (await disk.list(layout.originalState)).filter((name) => configFileName.test(name));

/**
 * Saves the executable, unit and config files that `uninstall` needs. A repeated run never saves
 * our own files in their place.
 */
export async function saveOriginal(disk: Disk): Promise<void> {
  const unit = await disk.text(layout.unit);
  const isOriginalInstalled =
    (await disk.has(layout.entry)) && !(await isEntryOurs(disk)) && !isOurUnit(unit);
  if (!isOriginalInstalled) {
    if (!(await disk.has(layout.record))) await writeRecord(disk, { format: 1 });
    return;
  }

  const configured = await readConfiguredOriginal(disk);
  const configs: Record<string, string> = {};
  for (const name of await listOriginalConfigs(disk)) {
    configs[name] = (await disk.text(`${layout.originalState}/${name}`)) ?? '';
  }

  await disk.hardLink(layout.entry, layout.savedOriginal);
  await writeRecord(disk, {
    format: 1,
    image: configured.source?.image,
    unit,
    dropIns: configured.unit?.dropIns?.map(({ name }) => name),
    configs,
  });
}

/**
 * Gets the version of gardener-node-agent that the node should have by now. An older version would
 * not update itself, because it would find the current config already applied. Resolves to a
 * function that puts gardener-node-agent in place, or to undefined if the node has none.
 *
 * @param force fall back to the saved version if the image cannot be pulled
 */
export async function prepareRestore(
  target: InstallTarget,
  force: boolean,
): Promise<(() => Promise<void>) | undefined> {
  const { disk } = target;
  const saved = await readRecord(disk);
  const { source, unit } = await readConfiguredOriginal(disk);

  const isSavedCurrent =
    source === undefined ||
    (source.image === saved.image && (await disk.has(layout.savedOriginal)));
  const isPulled = !isSavedCurrent && (await extractOriginalAgent(target, source, force));
  if (isPulled) await writeRecord(disk, { ...saved, image: source.image, configs: {} });

  // The unit has to match the executable, so an outdated executable keeps its saved unit.
  const hasConfiguredVersion = isSavedCurrent || isPulled;
  const configuredUnitFile = hasConfiguredVersion ? unit?.content : undefined;
  const unitFile = configuredUnitFile ?? saved.unit;

  if (!(await disk.has(layout.savedOriginal))) return undefined;
  if (unitFile === undefined && !force && !(await disk.has(layout.record))) {
    throw new StartError('RECORD_UNREADABLE', {
      where: layout.record,
      detail:
        "is missing, and no applied config has gardener-node-agent's unit, so the node cannot be handed back",
      help: 'let the agent apply a config first, or add --force to leave the node without any agent',
    });
  }
  if (unitFile === undefined) return undefined;

  // The saved config files belong to the saved version, not to a newly pulled one.
  const configsToRestore = isPulled ? {} : (saved.configs ?? {});
  return async () => {
    for (const [name, text] of Object.entries(configsToRestore)) {
      const path = `${layout.originalState}/${name}`;
      if (!(await disk.has(path))) await disk.write(path, text, 0o600);
    }
    if (unit !== undefined) await writeDropIns(disk, unit, saved);
    await disk.hardLink(layout.savedOriginal, layout.entry);
    await disk.write(layout.unit, unitFile, 0o600);
  };
}

/**
 * Replaces the saved executable with the one from the image, and resolves to whether that worked.
 * Without `force`, a failure is thrown instead.
 */
async function extractOriginalAgent(
  { images }: InstallTarget,
  source: ImageSource,
  force: boolean,
): Promise<boolean> {
  try {
    if (images === undefined) throw new Error('containerd is not available below --root');
    await images.extract(
      { ...source, destination: layout.savedOriginal, mode: 0o755 },
      new AbortController().signal,
    );
    return true;
  } catch (error) {
    if (force) return false;
    throw new StartError('IMAGE_PULL_FAILED', {
      where: source.image,
      detail: `cannot get gardener-node-agent, so nothing was changed: ${messageOf(error)}`,
      help: 'try again, or add --force to go back to what the node had before install',
    });
  }
}

/** Writes the unit's drop-ins, and removes the saved ones that the unit no longer has. */
async function writeDropIns(
  disk: Disk,
  { dropIns = [] }: Unit,
  saved: InstallationRecord,
): Promise<void> {
  for (const { name, content } of dropIns) {
    await disk.write(`${layout.unit}.d/${name}`, content, 0o600);
  }
  for (const savedName of saved.dropIns ?? []) {
    if (!dropIns.some(({ name }) => name === savedName)) {
      await disk.remove(`${layout.unit}.d/${savedName}`);
    }
  }
}

/**
 * Reads the last applied OperatingSystemConfig. The result is empty if it is missing or invalid.
 */
async function readConfiguredOriginal(disk: Disk): Promise<ConfiguredOriginal> {
  const text = (await disk.text(paths.foreignLastApplied)) ?? (await disk.text(paths.lastApplied));
  const config = text === undefined ? undefined : await readConfig(new TextEncoder().encode(text));
  if (config === undefined || 'code' in config) return {};
  return {
    source: collectFiles(config, '').find(({ path }) => path === layout.entry)?.content.imageRef,
    unit: mergeUnits(config).find(({ name }) => name === unitName),
  };
}

const writeRecord = (disk: Disk, saved: InstallationRecord): Promise<void> =>
  disk.write(layout.record, `${JSON.stringify(saved, undefined, 1)}\n`, 0o600);

async function readRecord(disk: Disk): Promise<InstallationRecord> {
  try {
    return recordFormat.check(
      JSON.parse((await disk.text(layout.record)) ?? '{"format":1}'),
      layout.record,
    );
  } catch {
    const help = 'remove it; uninstall then takes gardener-node-agent from the last applied config';
    throw new StartError('RECORD_UNREADABLE', {
      where: layout.record,
      detail: 'is not an installation record of format 1',
      help,
    });
  }
}
