import { isDeepStrictEqual } from 'node:util';
import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { collectFiles } from '@gardener-inplace/worker-pool/internal';
import { containerdPaths, containerdSettingsOf, registriesOf } from '../containerd/settings.js';
import { osVersionOf } from '../plan/os-version.js';
import type { Plan } from '../plan/plan.js';
import type { FileInImage } from './store.js';

/** What the update to a held-back config would download. */
export interface Needs {
  readonly files: readonly FileInImage[];
  /** A new sandbox image. containerd would pull it for the first pod after the update. */
  readonly sandboxImage: string | undefined;
  readonly osVersion: string | undefined;
  /**
   * The config changes how registries are reached, so a pull that fails now may work in the update.
   */
  readonly changesRegistries: boolean;
}

const sandboxImageOf = (config: OperatingSystemConfig | undefined): string | undefined =>
  containerdSettingsOf(config)?.sandboxImage || undefined;

export function findStagingNeeds(
  plan: Plan,
  applied: OperatingSystemConfig | undefined,
  desired: OperatingSystemConfig,
  hostName: string,
): Needs {
  const { changed, removed } = plan.files;
  return {
    files: collectFiles(desired, hostName).flatMap(({ path, content }) =>
      changed.includes(path) ? (content.imageRef ?? []) : [],
    ),
    sandboxImage:
      sandboxImageOf(desired) === sandboxImageOf(applied) ? undefined : sandboxImageOf(desired),
    osVersion: plan.flags.operatingSystem ? osVersionOf(desired) : undefined,
    changesRegistries:
      !isDeepStrictEqual(registriesOf(applied), registriesOf(desired)) ||
      [...changed, ...removed].some((path) => path.startsWith(`${containerdPaths.registries}/`)),
  };
}

/** Every image that a config names. */
export const listImages = (
  config: OperatingSystemConfig | undefined,
  hostName: string,
): readonly string[] =>
  config === undefined
    ? []
    : [
        ...collectFiles(config, hostName).map(({ content }) => content.imageRef?.image),
        sandboxImageOf(config),
      ].flatMap((each) => each ?? []);
