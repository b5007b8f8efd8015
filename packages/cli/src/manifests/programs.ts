import type { WebhookManifestOptions } from '@gardener-inplace/admission';
import { isRecord } from '@gardener-inplace/api';
import type { ControllerManifestOptions, ControllerManifests } from '@gardener-inplace/controller';
import { ConfigError, type ConfigErrorFacts, type Manifest } from '@gardener-inplace/kube-runtime';
import type { AgentManifestOptions } from '@gardener-inplace/node-agent';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import type { FlagName } from '../command-line/flags.js';
import { warnOfUnmountedDirectories } from '../conductor/calls.js';
import { type FileObject, settingsIn } from '../files/read-objects.js';
import { readPolicy, warnOfPolicy, warnOfVariables } from '../files/read-policy.js';
import { readTexts } from '../files/read-text.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

// Flags and files go to the generators unchecked: each generator validates its options and reports
// all problems at once.

export async function controller(call: Call): Promise<readonly Manifest[]> {
  const { controllerManifests } = await import('@gardener-inplace/controller');
  const policy = call.flags.policy !== undefined && { policy: await readPolicy(call) };
  const generate: Generate = (given = {}) => {
    const config = {
      ...poolKeys(call, { probePort: 9781 }),
      ...given,
      ...policy,
      namespace: call.flags.namespace ?? given['namespace'],
    };
    return controllerManifests({
      ...deploymentOptions(call),
      config,
      pools: splitList(call.flags.pools),
    } as ControllerManifestOptions);
  };
  const file = await readProgramConfig(call, generate);
  const manifests = locatingProblems(call, file, () => generate(file?.value));
  warnOfVariables(call, (file?.value['policy'] ?? {}) as PoolPolicy);
  const written = ({ ...file?.value, ...policy }.policy ?? {}) as PoolPolicy;
  warnOfUnmountedDirectories(call, written);
  warnOfPolicy(call, written, 'DELETES_PROTECTED_PODS');
  return forCluster(call, manifests);
}

export async function webhook(call: Call): Promise<readonly Manifest[]> {
  const { featureGateWarnings, webhookManifests } = await import('@gardener-inplace/admission');
  const {
    namespace,
    'ca-file': caFile,
    'tls-secret': tlsSecret,
    'kubernetes-version': version,
  } = call.flags;
  const selfSigned =
    call.flags['in-place-pools'] === true && tlsSecret === undefined ? 'self-signed' : undefined;
  const authority = caFile === undefined ? selfSigned : (await readTexts(call, caFile))[0]?.text;
  const generate: Generate = ({ kubernetesVersion, featureGates: gates = {}, ...others } = {}) => {
    // On by default, as in `kubectl inplace validate`. With the gate off, the webhook refuses every
    // new in-place pool.
    const featureGates = isRecord(gates) ? { InPlaceNodeUpdates: true, ...gates } : gates;
    const forPools = poolKeys(call, {
      port: 9743,
      probePort: 9782,
      controllerNamespace: namespace,
    });
    const config = {
      ...forPools,
      ...others,
      kubernetesVersion: version ?? kubernetesVersion,
      ...(!forPools && { featureGates }),
    };
    return webhookManifests({
      ...deploymentOptions(call),
      namespace,
      config,
      authority,
      tlsSecret,
    } as WebhookManifestOptions);
  };
  const file = await readProgramConfig(call, generate);
  for (const warning of featureGateWarnings(file?.value['featureGates'] ?? {})) {
    writeLine(call.stderr, `warning: ${warning}`);
  }
  const manifests = locatingProblems(call, file, () => generate(file?.value));
  if (namespace !== 'garden' && manifests.target.some(checksGardenKinds)) {
    writeLine(call.stderr, unreachableWarning);
  }
  return forCluster(call, manifests);
}

const unreachableWarning =
  'warning: in a garden of gardener-operator, network policies let gardener-apiserver call the webhook only in the namespace garden. ' +
  'Elsewhere, the webhook blocks every change that it should check. Use -n garden, unless you allow the traffic yourself.';

/** Whether an object registers a webhook for kinds that gardener-apiserver serves. */
const checksGardenKinds = ({ webhooks }: Manifest): boolean =>
  Array.isArray(webhooks) &&
  webhooks.some(({ name }: { readonly name: string }) =>
    /^(shoots|(namespaced)?cloudprofiles)\./.test(name),
  );

export async function agent(call: Call): Promise<readonly Manifest[]> {
  const { agentManifests } = await import('@gardener-inplace/node-agent');
  const { image, namespace, pools, secrets } = call.flags;
  const options = {
    pools: splitList(pools),
    secrets: splitList(secrets),
    ...(call.flags['no-heartbeat'] && { heartbeat: false }),
  };
  if (call.flags['in-place-pools']) {
    const generate = (config?: FileObject['value']) =>
      agentManifests({
        ...options,
        inPlacePools: { image, namespace, config, uninstall: call.flags.uninstall },
      } as AgentManifestOptions);
    const file = await readProgramConfig(call, generate);
    return locatingProblems(call, file, () => generate(file?.value));
  }
  if (call.flags.uninstall || call.flags.config !== undefined) {
    const detail = '--config and --uninstall are for the DaemonSet of --in-place-pools';
    throw new Problem('USAGE', {
      where: 'kubectl inplace manifests agent',
      detail,
      help: 'add that flag, or leave them out',
    });
  }
  if ((image ?? namespace) !== undefined) {
    writeLine(
      call.stderr,
      'The agent runs as a systemd unit, so --image and --namespace have no effect.',
    );
  }
  return locatingProblems(call, undefined, () => agentManifests(options));
}

/**
 * The pods may use their nodes' network, so each program gets ports of its own, away from those
 * that are usually taken.
 */
const poolKeys = ({ flags }: Call, own: object): object | undefined =>
  flags['in-place-pools'] ? { inPlacePools: true, ...own } : undefined;

type Generate = (config?: FileObject['value']) => ControllerManifests;

/**
 * Reads `--config` as the program itself does. A trial run of the generator tells which fields take
 * no boolean.
 */
async function readProgramConfig(
  call: Call,
  generate: (config?: FileObject['value']) => unknown,
): Promise<FileObject | undefined> {
  const { config: path } = call.flags;
  if (path === undefined) return undefined;
  return settingsIn(await readTexts(call, path), path, (value) => {
    try {
      generate(value);
      return [];
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      return error.problems.flatMap(
        (problem) => /^(?:inPlacePools\.)?config\.(.+)/.exec(problem.path ?? '')?.[1] ?? [],
      );
    }
  });
}

const splitList = (flag: string | undefined): readonly string[] => flag?.split(',') ?? [];

/** `--memory` in MiB. A value in another form is passed on, for the generator to refuse. */
export function parseMebibytes(memory: string | undefined): unknown {
  const [, amount, unit] = /^(\d+)(Mi|Gi)?$/.exec(memory ?? '') ?? [];
  if (amount === undefined) return memory;
  return Number(amount) * (unit === 'Gi' ? 1024 : 1);
}

function deploymentOptions({ flags }: Call): Readonly<Record<string, unknown>> {
  const { image, memory, 'target-user': user, 'target-secret': secret } = flags;
  return {
    image,
    hostNetwork: flags['host-network'],
    apiServer: flags['api-server'],
    memoryMebibytes: parseMebibytes(memory),
    target: (user ?? secret) === undefined ? undefined : { user, secret },
  };
}

function forCluster(
  { flags, stderr }: Call,
  { control, target }: ControllerManifests,
): readonly Manifest[] {
  if (flags.for === undefined && target.length > 0) {
    writeLine(stderr, 'Run again with --for target, and apply that to the target cluster.');
  }
  if (flags.for === undefined || flags.for === 'control') return control;
  if (flags.for === 'target' && target.length > 0) return target;
  throw new Problem('USAGE', {
    where: 'kubectl inplace manifests --for',
    detail: `there is no cluster ${JSON.stringify(flags.for)}`,
    help: 'use control, or target together with --target-user and --target-secret',
  });
}

const flagOfOption = new Map<string, FlagName>([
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

/** Reports a generator's problems at the flag or the line that caused them. */
export function locatingProblems<T>(
  call: Call,
  file: FileObject | undefined,
  generate: () => T,
): T {
  const locate = ({ path: given = '', detail, help }: ConfigErrorFacts): ConfigErrorFacts => {
    const path = given.replace(/^inPlacePools\./, '');
    if (path.startsWith('config.policy.') && call.flags.policy !== undefined) {
      return { object: call.flags.policy, path: path.replace('config.policy.', ''), detail, help };
    }
    const flag = flagOfOption.get(path.replace(/\[\d+\]$/, ''));
    const field = path.replace(/^config\.?/, '');
    return file !== undefined &&
      field !== path &&
      (flag === undefined || call.flags[flag] === undefined)
      ? { object: file.where(field), path: field, detail, help }
      : {
          object: `kubectl inplace manifests ${call.positionals[0]}`,
          path: `--${flag}`,
          detail,
          help,
        };
  };
  try {
    return generate();
  } catch (error) {
    throw error instanceof ConfigError
      ? new ConfigError(error.code, locate(error.facts), error.problems.slice(1).map(locate))
      : error;
  }
}
