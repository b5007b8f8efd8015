import { dirname, resolve } from 'node:path';
import { monotonic } from '../monotonic.js';
import { paths } from '../paths.js';
import type { CertificateSubject, FileSystem, Ports } from '../ports.js';
import type { Settings } from '../settings.js';
import { type Authorities, type KubeconfigFields, parseKubeconfigTarget } from './kubeconfig.js';

/** What it takes to look after credentials; an agent has it all. */
export interface CredentialContext {
  readonly ports: Pick<
    Ports,
    'files' | 'clock' | 'certificates' | 'access' | 'authorities' | 'problems' | 'logger'
  >;
  readonly settings: Settings;
  readonly signal: AbortSignal;
}

/** Where new kubeconfigs lead. */
export interface Destination {
  readonly cluster: KubeconfigFields;
  readonly authorities: Authorities | undefined;
}

/**
 * The API server of the agent, with the authorities that are right now: their bytes, since a path
 * on the node leads elsewhere for an agent that sees the node below another root. `undefined` where
 * neither the settings nor a kubeconfig of the agent or the kubelet name one.
 */
export async function resolveDestination({
  ports,
  settings,
}: Omit<CredentialContext, 'signal'>): Promise<Destination | undefined> {
  const { files } = ports;
  const { cluster: known, path } =
    (await knownCluster(files, [settings.agentKubeconfig, paths.kubeletKubeconfig])) ?? {};
  const server = settings.apiServer ?? known?.['server'];
  if (server === undefined) return undefined;
  const { 'certificate-authority-data': data, 'certificate-authority': file } = known ?? {};
  const bytes =
    (await presentAuthorities({ ports, settings })) ??
    (typeof data === 'string' ? Buffer.from(data, 'base64') : undefined) ??
    (typeof file === 'string' ? await files.read(resolve(dirname(path ?? '/'), file)) : undefined);
  return {
    // How another server is reached is not known from this one.
    cluster: known?.['server'] === server ? known : { server },
    authorities: bytes && { data: bytes },
  };
}

/** The cluster's CAs as the last config delivered them. */
export const presentAuthorities = async ({
  ports,
  settings,
}: Omit<CredentialContext, 'signal'>): Promise<Uint8Array | undefined> =>
  (await ports.files.read(settings.clusterCA)) ?? ports.authorities?.();

async function knownCluster(files: FileSystem, kubeconfigs: readonly string[]) {
  for (const path of kubeconfigs) {
    const text = await files.read(path);
    const target = text && (await parseKubeconfigTarget(text));
    if (target !== undefined) return { cluster: target.cluster, path };
  }
  return undefined;
}

/** Who the agent is: the machine, because there may be no Node yet. */
export async function agentSubject({
  ports,
  settings,
}: Omit<CredentialContext, 'signal'>): Promise<CertificateSubject> {
  const bytes = await ports.files.read(paths.machineName);
  const machine = bytes === undefined ? settings.nodeName : new TextDecoder().decode(bytes).trim();
  return {
    commonName: `gardener.cloud:node-agent:machine:${machine}`,
    organization: 'gardener.cloud:node-agents',
  };
}

export type Trial = { readonly accepted: string } | { readonly refusal: string };

/**
 * The first of these kubeconfigs that the API server takes. They are tried for the time that a step
 * has: of several API servers one may know a new authority before the others do.
 */
export async function tryKubeconfigs(
  { ports, settings, signal }: CredentialContext,
  kubeconfigs: readonly [string, ...string[]],
): Promise<Trial> {
  const { access, clock } = ports;
  if (access === undefined) return { accepted: kubeconfigs[0] };
  const { poll, osRetryPause, step } = settings.timeouts;
  const deadline = monotonic(clock) + step;
  for (let pause = poll; ; pause = Math.min(pause * 2, osRetryPause)) {
    let refusal = '';
    for (const kubeconfig of kubeconfigs) {
      const problem = await access.refusalOf(kubeconfig, signal);
      if (problem === undefined) return { accepted: kubeconfig };
      refusal ||= problem;
    }
    if (monotonic(clock) >= deadline) return { refusal };
    await clock.sleep(pause, signal);
  }
}
