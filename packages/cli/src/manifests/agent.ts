// `kubectl inplace manifests agent`: passes the flags to the node agent's own generator. In a Shoot
// the agent needs only roles. With `--in-place-pools`, a DaemonSet also installs it.
import type { Manifest } from '@gardener-inplace/kube-runtime';
import type { AgentManifestOptions } from '@gardener-inplace/node-agent';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { type ProgramConfig, readProgramConfig, splitList } from './generator-options.js';
import { withProblemLocations } from './locate-problems.js';

/** Generates the agent's roles and, with `--in-place-pools`, its DaemonSet. */
export async function generateAgent(call: Call): Promise<readonly Manifest[]> {
  const { agentManifests } = await import('@gardener-inplace/node-agent');
  const { image, namespace, pools, secrets, uninstall } = call.flags;
  const roleOptions = {
    pools: splitList(pools),
    secrets: splitList(secrets),
    ...(call.flags['no-heartbeat'] && { heartbeat: false }),
  };

  if (!call.flags['in-place-pools']) {
    checkFlagsWithoutDaemonSet(call);
    return withProblemLocations(call, undefined, () => agentManifests(roleOptions));
  }

  const generate = (config?: ProgramConfig) =>
    agentManifests({
      ...roleOptions,
      inPlacePools: { image, namespace, config, uninstall },
    } as AgentManifestOptions);
  const file = await readProgramConfig(call, generate);
  return withProblemLocations(call, file, () => generate(file?.value));
}

/** Refuses or comments on the flags that only the DaemonSet uses. */
function checkFlagsWithoutDaemonSet({ flags, stderr }: Call): void {
  if (flags.uninstall || flags.config !== undefined) {
    throw new Problem('USAGE', {
      where: 'kubectl inplace manifests agent',
      detail: '--config and --uninstall are for the DaemonSet of --in-place-pools',
      help: 'add that flag, or leave them out',
    });
  }
  if (flags.image !== undefined || flags.namespace !== undefined) {
    writeLine(
      stderr,
      'The agent runs as a systemd unit, so --image and --namespace have no effect.',
    );
  }
}
