// A generator reports a problem by the path of its option, which the user has never seen. This file
// translates that path to the flag or to the line of a file that the user has to change.
import { ConfigError, type ConfigErrorFacts } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import type { FlagName } from '../command-line/flags.js';
import type { FileObject } from '../files/file-object.js';

const flagByOption = new Map<string, FlagName>([
  ['image', 'image'],
  ['namespace', 'namespace'],
  ['config.namespace', 'namespace'],
  ['config.policy', 'policy'],
  ['config.kubernetesVersion', 'kubernetes-version'],
  ['memoryMebibytes', 'memory'],
  ['apiServer', 'api-server'],
  ['heartbeat', 'no-heartbeat'],
  ['target', 'target-user'],
  ['target.user', 'target-user'],
  ['target.secret', 'target-secret'],
  ['authority', 'ca-file'],
  ['tlsSecret', 'tls-secret'],
  ['pools', 'pools'],
  ['secrets', 'secrets'],
]);

/** Runs a generator, and rethrows its problems with the flag or the line that caused each. */
export function withProblemLocations<T>(
  call: Call,
  configFile: FileObject | undefined,
  generate: () => T,
): T {
  try {
    return generate();
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;

    const first = locateProblem(call, configFile, error.facts);
    const others = error.problems.slice(1).map((facts) => locateProblem(call, configFile, facts));
    throw new ConfigError(error.code, first, others);
  }
}

function locateProblem(
  { flags, positionals }: Call,
  configFile: FileObject | undefined,
  { path = '', detail, help }: ConfigErrorFacts,
): ConfigErrorFacts {
  // The agent's generator nests the options of its DaemonSet under `inPlacePools`.
  const option = path.replace(/^inPlacePools\./, '');

  if (option.startsWith('config.policy.') && flags.policy !== undefined) {
    return { object: flags.policy, path: option.replace('config.policy.', ''), detail, help };
  }

  // An entry of a list, such as `pools[1]`, comes from the flag of that list.
  const flag = flagByOption.get(option.replace(/\[\d+\]$/, ''));
  const isSetByFlag = flag !== undefined && flags[flag] !== undefined;
  const comesFromFile = option.startsWith('config') && !isSetByFlag;
  if (configFile !== undefined && comesFromFile) {
    const field = option.replace(/^config\.?/, '');
    return { object: configFile.where(field), path: field, detail, help };
  }

  return { object: `kubectl inplace manifests ${positionals[0]}`, path: `--${flag}`, detail, help };
}
