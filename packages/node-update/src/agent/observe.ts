import { parseYaml } from '@gardener-inplace/kube-runtime/yaml';
import { inPlaceSpecOf, type Node, marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import { secretChecksum } from '@gardener-inplace/worker-pool/internal';
import { withContainerdDropIn } from '../containerd/settings.js';
import { type Facts, needsPlan } from '../decide/next.js';
import type { Journal } from '../journal/journal.js';
import { readApplied, usable } from '../journal/last-applied.js';
import { paths } from '../paths.js';
import { osVersionOf } from '../plan/os-version.js';
import { planChange } from '../plan/plan-change.js';
import type { Plan, PlanProblem } from '../plan/plan.js';
import { type BadConfig, isBadConfig, readConfig } from '../plan/read-config.js';
import type { Ports } from '../ports.js';
import type { ProblemError } from '../problems/problem.js';
import type { Settings } from '../settings.js';
import { refusalOfSecret } from './control-plane.js';
import { readRunningOs } from './running-system.js';

/** The current state of the Node, its Secret and the machine. */
export interface Observation extends Facts {
  readonly secretName: string | undefined;
  readonly osHint: string | undefined;
  readonly text: Uint8Array | undefined;
  readonly config: OperatingSystemConfig | BadConfig | undefined;
}

/** The Node, and the config in the Secret that it names. */
export interface Desired extends Pick<
  Observation,
  'node' | 'secretName' | 'text' | 'checksum' | 'config'
> {
  /** Set if the agent must not change the host for this Secret. */
  readonly refusal: ProblemError | undefined;
}

export async function readDesired(
  { api }: Pick<Ports, 'api'>,
  settings: { readonly secretName?: string | undefined },
): Promise<Desired> {
  const node = await api.getNode();
  const secretName = secretNameOf(node) ?? settings.secretName;
  const secret = secretName === undefined ? undefined : await api.getSecret(secretName);
  const data = secret?.data?.['osc.yaml'];
  const text = data === undefined ? undefined : Buffer.from(data, 'base64');
  // An absent checksum would equal the absent annotation of a node that never applied anything.
  const checksum =
    text === undefined
      ? undefined
      : (secret?.metadata?.annotations?.[marks.secretChecksum] ??
        secretChecksum(text.toString('utf8')));
  const config = text === undefined ? undefined : await readConfig(text);
  return { node, secretName, text, checksum, config, refusal: refusalOfSecret(secret, config) };
}

export async function observeForConfig(
  journal: Journal,
  { node, secretName, text, checksum, config }: Desired,
  ports: Ports,
  settings: Settings,
): Promise<Observation> {
  const plan =
    config !== undefined && needsPlan(journal, checksum)
      ? await planTo(config, journal, ports, settings)
      : undefined;
  const desired = usable(config);
  const running =
    desired && osVersionOf(desired) !== ''
      ? await readRunningOs(desired, { ports, settings })
      : undefined;
  const isOtherOs = running !== undefined && ('code' in running || !running.isWanted);
  const isInPlace = desired !== undefined && inPlaceSpecOf(desired).value !== undefined;
  const osHint = running === undefined || 'code' in running ? undefined : running.hint;
  return { journal, checksum, node, isInPlace, isOtherOs, osHint, plan, secretName, text, config };
}

const secretNameOf = (node: Node | undefined): string | undefined =>
  node?.metadata?.labels?.[marks.nodeAgentSecretName];

/** The config that a run applies and stores, including the agent's drop-in for containerd. */
export async function textToApply(
  { text, config }: Observation,
  { files, host }: Ports,
): Promise<Uint8Array | string | undefined> {
  if (config === undefined || isBadConfig(config)) return text;
  const desired = withContainerdDropIn(
    config,
    usable(await readApplied(files)),
    host.searchPath?.(),
  );
  return desired === config ? text : JSON.stringify(desired);
}

async function planTo(
  config: OperatingSystemConfig | BadConfig,
  { leftovers }: Journal,
  ports: Ports,
  settings: Settings,
): Promise<Plan | PlanProblem> {
  if (isBadConfig(config)) return config;
  const applied = await readApplied(ports.files);
  return planFor(
    applied,
    withContainerdDropIn(config, usable(applied), ports.host.searchPath?.()),
    leftovers,
    ports,
    settings,
  );
}

export async function planFor(
  applied: OperatingSystemConfig | BadConfig | undefined,
  desired: OperatingSystemConfig,
  leftovers: Plan | undefined,
  { host }: Ports,
  { ownUnit, unmanagedUnits, unmanagedFiles, osVersionField }: Settings,
): Promise<Plan | PlanProblem> {
  if (applied !== undefined && isBadConfig(applied)) {
    const help = `drain the node and remove ${paths.foreignLastApplied} and ${paths.lastApplied} to apply everything again`;
    return { ...applied, detail: `last applied config: ${applied.detail}; ${help}` };
  }
  return planChange(applied, desired, {
    osRelease: await host.osRelease(),
    osVersionField,
    hostName: await host.hostname(),
    ownUnit,
    unmanagedUnits,
    unmanagedFiles,
    parse: parseYaml,
    leftovers,
  });
}
