import { posix } from 'node:path';
import type { OperatingSystemConfig, Unit } from '@gardener-inplace/api';
import { collectFiles, mergeUnits } from '@gardener-inplace/worker-pool/internal';
import {
  containerdPaths,
  containerdSettingsOf,
  hostsPath,
  registriesOf,
} from '../containerd/settings.js';
import { paths } from '../paths.js';
import type { Ports } from '../ports.js';

export const pathsOfUnit = ({ name, content, dropIns = [] }: Unit): readonly string[] => [
  ...(content === undefined ? [] : [`${paths.units}/${name}`]),
  ...dropIns.map((dropIn) => `${paths.units}/${name}.d/${dropIn.name}`),
];

const listWantedPaths = (config: OperatingSystemConfig, hostName: string): readonly string[] => [
  ...collectFiles(config, hostName).map(({ path }) => path),
  ...mergeUnits(config).flatMap(pathsOfUnit),
  ...registriesOf(config).map(({ upstream }) => hostsPath(upstream)),
  ...(containerdSettingsOf(config) === undefined ? [] : [containerdPaths.config]),
];

/** Resolves to false if the file was kept. */
export type Remove = (path: string) => Promise<boolean>;

/**
 * Removes files, except those that the configs want under another name: as a unit instead of a
 * file, say, or through a linked directory.
 */
export async function removerFor(
  configs: readonly OperatingSystemConfig[],
  { files, host }: Ports,
): Promise<Remove> {
  const hostName = await host.hostname();
  const wanted = configs.flatMap((config) => listWantedPaths(config, hostName));
  const locate = async (path: string): Promise<string> =>
    (await files.locate?.(path)) ?? posix.normalize(path);
  return async (path) => {
    const ending = `/${posix.basename(path)}`;
    for (const other of wanted) {
      if (other.endsWith(ending) && (await locate(other)) === (await locate(path))) return false;
    }
    await files.remove(path);
    return true;
  };
}
