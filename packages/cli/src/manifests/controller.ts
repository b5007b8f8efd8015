// `kubectl inplace manifests controller`: builds the controller's configuration from `--config` and
// the flags, and passes it to the controller's own generator.
import type { ControllerManifestOptions } from '@gardener-inplace/controller';
import type { Manifest } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { warnOfUnmountedDirectories } from '../conductor/calls.js';
import { readPolicy, warnOfPolicy, warnOfVariables } from '../files/read-policy.js';
import {
  deploymentOptions,
  type ProgramConfig,
  readProgramConfig,
  selectCluster,
  splitList,
} from './generator-options.js';
import { withProblemLocations } from './locate-problems.js';

/**
 * The pod may use its node's network, so its port differs from the webhook's and from those that
 * are usually taken.
 */
const inPlacePoolsDefaults = { inPlacePools: true, probePort: 9781 };

/** Generates the objects that install the controller, and warns of risks in its policy. */
export async function generateController(call: Call): Promise<readonly Manifest[]> {
  const { controllerManifests } = await import('@gardener-inplace/controller');
  const flagPolicy = call.flags.policy === undefined ? undefined : await readPolicy(call);
  const generate = (config: ProgramConfig = {}) =>
    controllerManifests(buildOptions(call, config, flagPolicy));

  const file = await readProgramConfig(call, generate);
  const manifests = withProblemLocations(call, file, () => generate(file?.value));

  // `readPolicy` has already warned of the variables in the policy of `--policy`.
  const configPolicy = (file?.value['policy'] ?? {}) as PoolPolicy;
  warnOfVariables(call, configPolicy);

  const policy = flagPolicy ?? configPolicy;
  warnOfUnmountedDirectories(call, policy);
  warnOfPolicy(call, policy, 'DELETES_PROTECTED_PODS');

  return selectCluster(call, manifests);
}

/** Builds the generator's options. Flags override the file, which overrides the defaults. */
function buildOptions(
  call: Call,
  fileConfig: ProgramConfig,
  policy: PoolPolicy | undefined,
): ControllerManifestOptions {
  const { flags } = call;
  const config = {
    ...(flags['in-place-pools'] && inPlacePoolsDefaults),
    ...fileConfig,
    ...(policy && { policy }),
    namespace: flags.namespace ?? fileConfig['namespace'],
  };
  return {
    ...deploymentOptions(call),
    config,
    pools: splitList(flags.pools),
  } as ControllerManifestOptions;
}
