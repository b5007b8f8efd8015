// Reads the flags that the components of `kubectl inplace manifests` share. Their values go to the
// generators unchecked, because each generator validates its options and reports all problems.
import type { ControllerManifests } from '@gardener-inplace/controller';
import { ConfigError, type Manifest } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { parseSettings } from '../files/parse-settings.js';
import { readTexts } from '../files/read-objects.js';
import { maxSettingsBytes } from '../files/read-text.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

/** The unchecked content of a program's configuration file. */
export type ProgramConfig = FileObject['value'];

type Generate = (config: ProgramConfig) => unknown;

/**
 * Reads the file of `--config` as the program itself does: a word such as `no` stays a string in a
 * field that takes no boolean. A first run of the generator shows which fields those are.
 */
export async function readProgramConfig(
  call: Call,
  generate: Generate,
): Promise<FileObject | undefined> {
  const { config: path } = call.flags;
  if (path === undefined) return undefined;

  const texts = await readTexts(call, path, maxSettingsBytes);
  return parseSettings(texts, path, (config) => findRefusedFields(generate, config));
}

/** Returns the paths of the fields in the configuration that the generator refuses. */
function findRefusedFields(generate: Generate, config: ProgramConfig): readonly string[] {
  try {
    generate(config);
    return [];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;

    // The file's content is the option `config`, or `inPlacePools.config` for the agent.
    return error.problems
      .map(({ path = '' }) => /^(?:inPlacePools\.)?config\.(.+)/.exec(path)?.[1])
      .filter((field) => field !== undefined);
  }
}

/** Returns the options that the Deployments of the controller and the webhook have in common. */
export function deploymentOptions({ flags }: Call): Readonly<Record<string, unknown>> {
  const { image, memory, 'target-user': user, 'target-secret': secret } = flags;
  const hasTargetCluster = user !== undefined || secret !== undefined;
  return {
    image,
    hostNetwork: flags['host-network'],
    apiServer: flags['api-server'],
    memoryMebibytes: parseMebibytes(memory),
    target: hasTargetCluster ? { user, secret } : undefined,
  };
}

/** Converts `--memory` to MiB. A value in another form is passed on for the generator to refuse. */
export function parseMebibytes(memory: string | undefined): unknown {
  const [, amount, unit] = /^(\d+)(Mi|Gi)?$/.exec(memory ?? '') ?? [];
  if (amount === undefined) return memory;
  return Number(amount) * (unit === 'Gi' ? 1024 : 1);
}

/** Splits the value of a flag that takes a comma-separated list. */
export const splitList = (value: string | undefined): readonly string[] => value?.split(',') ?? [];

/** Returns the objects for the cluster that `--for` names, which by default is the control one. */
export function selectCluster(
  { flags, stderr }: Call,
  { control, target }: ControllerManifests,
): readonly Manifest[] {
  const hasTarget = target.length > 0;
  if (flags.for === undefined && hasTarget) {
    writeLine(stderr, 'Run again with --for target, and apply that to the target cluster.');
  }

  if (flags.for === undefined || flags.for === 'control') return control;
  if (flags.for === 'target' && hasTarget) return target;
  throw new Problem('USAGE', {
    where: 'kubectl inplace manifests --for',
    detail: `there is no cluster ${JSON.stringify(flags.for)}`,
    help: 'use control, or target together with --target-user and --target-secret',
  });
}
