import { basename } from 'node:path';
import type { Unit } from '@gardener-inplace/api';
import { defineConfig, StartError } from '@gardener-inplace/kube-runtime';
import { paths } from '@gardener-inplace/node-update';
import { messageOf, readConfig } from '@gardener-inplace/node-update/internal';
import { collectFiles, mergeUnits } from '@gardener-inplace/worker-pool';
import type { Disk } from './disk.js';
import { isOurUnit, layout, unitName } from './layout.js';
import type { Target } from './switch-over.js';

/** gardener-node-agent as `install` found it. */
interface Saved {
  readonly format: 1;
  /** The image that its executable came from. */
  readonly image?: string | undefined;
  readonly unit?: string | undefined;
  readonly dropIns?: readonly string[] | undefined;
  /** By file name. It reads `config-VERSION.yaml`, which the next Gardener version removes. */
  readonly configs?: Readonly<Record<string, string>>;
}

const fileName = { type: 'string', pattern: '^[^/.][^/]*$' };
const savedFormat = defineConfig<Saved>({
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
interface Described {
  readonly source?: { readonly image: string; readonly filePathInImage: string } | undefined;
  readonly unit?: Unit | undefined;
}

export const isEntryOurs = async (disk: Disk): Promise<boolean> =>
  (await disk.linkTarget(layout.entry)) === basename(layout.executable);

export const originalConfigs = async (disk: Disk): Promise<readonly string[]> =>
  (await disk.list(layout.originalState)).filter((name) => /^config.*\.yaml$/.test(name));

/** Keeps what `uninstall` needs. A later run never saves our own files in its place. */
export async function saveOriginal(disk: Disk): Promise<void> {
  const unit = await disk.text(layout.unit);
  const isPresent =
    (await disk.has(layout.entry)) && !(await isEntryOurs(disk)) && !isOurUnit(unit);
  if (!isPresent) {
    return (await disk.has(layout.record)) ? undefined : writeSaved(disk, { format: 1 });
  }
  const described = await describedOriginal(disk);
  const configs: Record<string, string> = {};
  for (const name of await originalConfigs(disk)) {
    configs[name] = (await disk.text(`${layout.originalState}/${name}`)) ?? '';
  }
  await disk.hardLink(layout.entry, layout.savedOriginal);
  await writeSaved(disk, {
    format: 1,
    image: described.source?.image,
    unit,
    dropIns: described.unit?.dropIns?.map(({ name }) => name),
    configs,
  });
}

/**
 * Gets the version of gardener-node-agent that the node should have by now. It would not update
 * itself, because it finds the current config applied. Resolves to the change that puts it in
 * place, or to undefined if this node has no such agent.
 *
 * @param force fall back to the saved version if the image cannot be pulled
 */
export async function prepareOriginal(
  target: Target,
  force: boolean,
): Promise<(() => Promise<void>) | undefined> {
  const { disk } = target;
  const saved = await readSaved(disk);
  const { source, unit } = await describedOriginal(disk);
  const isCurrent =
    source === undefined ||
    (source.image === saved.image && (await disk.has(layout.savedOriginal)));
  const isPulled = !isCurrent && (await extractOriginalAgent(target, source, force));
  if (isPulled) await writeSaved(disk, { ...saved, image: source.image, configs: {} });
  const content = (isCurrent || isPulled ? unit?.content : undefined) ?? saved.unit;
  if (!(await disk.has(layout.savedOriginal))) return undefined;
  if (content === undefined && !force && !(await disk.has(layout.record))) {
    throw new StartError('RECORD_UNREADABLE', {
      where: layout.record,
      detail:
        "is missing, and no applied config has gardener-node-agent's unit, so the node cannot be handed back",
      help: 'let the agent apply a config first, or add --force to leave the node without any agent',
    });
  }
  if (content === undefined) return undefined;
  return async () => {
    for (const [name, text] of Object.entries(isPulled ? {} : (saved.configs ?? {}))) {
      const path = `${layout.originalState}/${name}`;
      if (!(await disk.has(path))) await disk.write(path, text, 0o600);
    }
    if (unit !== undefined) await writeDropIns(disk, unit, saved);
    await disk.hardLink(layout.savedOriginal, layout.entry);
    await disk.write(layout.unit, content, 0o600);
  };
}

async function extractOriginalAgent(
  { images }: Target,
  source: NonNullable<Described['source']>,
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

async function writeDropIns(disk: Disk, { dropIns = [] }: Unit, saved: Saved): Promise<void> {
  for (const { name, content } of dropIns) {
    await disk.write(`${layout.unit}.d/${name}`, content, 0o600);
  }
  for (const old of saved.dropIns ?? []) {
    if (!dropIns.some(({ name }) => name === old)) await disk.remove(`${layout.unit}.d/${old}`);
  }
}

async function describedOriginal(disk: Disk): Promise<Described> {
  const text = (await disk.text(paths.foreignLastApplied)) ?? (await disk.text(paths.lastApplied));
  const config = text === undefined ? undefined : await readConfig(new TextEncoder().encode(text));
  if (config === undefined || 'code' in config) return {};
  return {
    source: collectFiles(config, '').find(({ path }) => path === layout.entry)?.content.imageRef,
    unit: mergeUnits(config).find(({ name }) => name === unitName),
  };
}

const writeSaved = (disk: Disk, saved: Saved): Promise<void> =>
  disk.write(layout.record, `${JSON.stringify(saved, undefined, 1)}\n`, 0o600);

async function readSaved(disk: Disk): Promise<Saved> {
  try {
    return savedFormat.check(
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
