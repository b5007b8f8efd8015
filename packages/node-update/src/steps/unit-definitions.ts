// What a config says about each of its units, and whether the disk has that already.
import { createHash } from 'node:crypto';
import type { File, Unit } from '@gardener-inplace/api';
import { collectFiles, mergeUnits } from '@gardener-inplace/worker-pool/internal';
import { containerdPaths, containerdUnit } from '../containerd/settings.js';
import { exists, readText } from '../journal/files.js';
import { kubeletUnit, paths } from '../paths.js';
import type { FileSystem } from '../ports.js';
import type { StepContext } from './step.js';

/**
 * A unit with the files that it lists or mentions. A newer config with the same key follows the
 * unit's job instead of repeating it.
 */
interface Definition {
  readonly unit: Unit;
  readonly files: readonly File[];
  readonly key: string;
}

export type ConfigContext = Pick<StepContext, 'config' | 'ports'>;

/** The kubelet is left out, because it also reads files that its unit does not name. */
export async function collectUnitDefinitions({
  config,
  ports,
}: ConfigContext): Promise<ReadonlyMap<string, Definition>> {
  const allFiles = collectFiles(config, await ports.host.hostname());
  const units = mergeUnits(config).filter(({ name }) => name !== kubeletUnit);
  return new Map(
    units.map((unit) => {
      const text = JSON.stringify(unit);
      const files = allFiles.filter(
        ({ path }) =>
          mentions(unit, path) || (unit.name === containerdUnit && mayConfigureContainerd(path)),
      );
      return [
        unit.name,
        {
          unit,
          files,
          key: createHash('sha256')
            .update(text)
            .update(JSON.stringify(files))
            .digest('hex')
            .slice(0, 16),
        },
      ];
    }),
  );
}

/** Only a whole path counts: /etc/driver.conf does not mention /etc/driver. */
function mentions({ content, dropIns = [], filePaths = [] }: Unit, path: string): boolean {
  const around = [content, ...dropIns.map((dropIn) => dropIn.content), ...filePaths]
    .join('\n')
    .split(path);
  return around
    .slice(1)
    .some((after, at) => !/\w$/u.test(around[at] ?? '') && !/^[\w./-]/u.test(after));
}

/** config.toml may import files from anywhere. */
const mayConfigureContainerd = (path: string): boolean =>
  path.endsWith('.toml') || path.startsWith(`${containerdPaths.imports}/`);

export async function isOnDisk({ unit, files }: Definition, disk: FileSystem): Promise<boolean> {
  const dropIns = (unit.dropIns ?? []).map(({ name, content }) => ({
    name: `${unit.name}.d/${name}`,
    content,
  }));
  for (const { name, content } of [unit, ...dropIns]) {
    if (content !== undefined && (await readText(disk, `${paths.units}/${name}`)) !== content) {
      return false;
    }
  }
  for (const { path } of files) if (!(await exists(disk, path))) return false;
  return true;
}
