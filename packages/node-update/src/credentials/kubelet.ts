import { paths } from '../paths.js';
import { type CredentialContext, type Destination, resolveDestination } from './api-access.js';
import { parseValidity } from './certificate.js';
import { type Identity, renderKubeconfig, parseKubeconfigTarget } from './kubeconfig.js';

/**
 * Why the kubelet still needs what it was bootstrapped with; `undefined` once it has succeeded with
 * a certificate of its own. Its kubeconfig proves nothing: a kubelet writes it at its start, and
 * the certificate follows when somebody signs it.
 */
export async function kubeletLacks({
  ports,
  signal,
}: CredentialContext): Promise<string | undefined> {
  const { files, clock, access } = ports;
  const certificate = await files.read(paths.kubeletClientCertificate);
  if (certificate === undefined) return `${paths.kubeletClientCertificate} is not there`;
  const validity = parseValidity(certificate);
  if (validity !== undefined && validity.to <= clock.now()) {
    return `${paths.kubeletClientCertificate} has expired`;
  }
  const kubeconfig = await files.read(paths.kubeletKubeconfig);
  if (kubeconfig === undefined) return `${paths.kubeletKubeconfig} is not there`;
  if (access === undefined) return undefined;
  const target = await parseKubeconfigTarget(kubeconfig);
  if (target === undefined) return `${paths.kubeletKubeconfig} names no API server`;
  const refusal = await access.refusalOf(
    renderKubeconfig(target.cluster, undefined, { certificate, key: certificate }),
    signal,
  );
  return refusal && `${paths.kubeletClientCertificate}: ${refusal}`;
}

/**
 * Files that the kubelet writes without an fsync, and their modes. It does sync its client
 * certificate.
 */
const unsyncedFiles = [
  [paths.kubeletKubeconfig, 0o600],
  [`${paths.kubeletPki}/kubelet.crt`, 0o644],
  [`${paths.kubeletPki}/kubelet.key`, 0o600],
] as const;

/**
 * Writes the kubelet's new files again, durably. A power cut would otherwise leave them empty, and
 * the kubelet unable to start.
 */
export async function persistKubeletCredentials({
  ports: { files },
}: CredentialContext): Promise<void> {
  for (const [path, mode] of unsyncedFiles) {
    const content = await files.read(path);
    if (content !== undefined && content.length > 0) await files.write(path, content, mode);
  }
}

/**
 * Removes the bootstrap credentials once they are no longer needed. If they are still needed, it
 * returns the reason.
 */
export async function forgetBootstrapCredentials(
  context: CredentialContext,
): Promise<string | undefined> {
  const { files } = context.ports;
  const left: string[] = [];
  for (const path of [paths.kubeletBootstrapKubeconfig, paths.bootstrapToken]) {
    if (await files.read(path)) left.push(path);
  }
  if (left.length === 0) return undefined;
  const reason = await kubeletLacks(context);
  if (reason !== undefined) return reason;
  await persistKubeletCredentials(context);
  for (const path of left) await files.remove(path);
  return undefined;
}

/**
 * A kubeconfig for the kubelet. It names the file of the authorities, which is read again at each
 * start and so followed when they rotate.
 */
export async function kubeletKubeconfig(
  { ports, settings }: CredentialContext,
  { cluster, authorities }: Destination,
  identity: Identity,
): Promise<string> {
  const hasFile = (await ports.files.read(settings.clusterCA)) !== undefined;
  return renderKubeconfig(cluster, hasFile ? { file: settings.clusterCA } : authorities, identity);
}

/**
 * A new machine has a bootstrap token, and a kubelet that waits for a kubeconfig with it. So has an
 * old one whose certificates expired.
 */
export async function bootstrapKubelet(agent: CredentialContext): Promise<void> {
  const { files, logger } = agent.ports;
  const token = await files.read(paths.bootstrapToken);
  if (token === undefined || !(await isWithoutCertificate(agent))) return;
  const destination = await resolveDestination(agent);
  if (destination === undefined) return;
  const wanted = await kubeletKubeconfig(agent, destination, {
    token: new TextDecoder().decode(token).trim(),
  });
  const present = await files.read(paths.kubeletBootstrapKubeconfig);
  if (
    present !== undefined &&
    !(await isBetter(agent, wanted, new TextDecoder().decode(present)))
  ) {
    return;
  }
  await files.write(paths.kubeletBootstrapKubeconfig, wanted, 0o600);
  logger.info(
    { path: paths.kubeletBootstrapKubeconfig },
    'the kubelet can ask for its certificate',
  );
}

/**
 * One that is there may be the kubelet's only way in, so only one that is refused gives way to one
 * that isn't.
 */
async function isBetter(
  { ports: { access }, signal }: CredentialContext,
  wanted: string,
  present: string,
): Promise<boolean> {
  if (access === undefined || wanted === present) return false;
  return (
    (await access.refusalOf(present, signal)) !== undefined &&
    (await access.refusalOf(wanted, signal)) === undefined
  );
}

async function isWithoutCertificate({
  ports: { files, clock },
}: CredentialContext): Promise<boolean> {
  const certificate = await files.read(paths.kubeletClientCertificate);
  const validity = certificate && parseValidity(certificate);
  return certificate === undefined || (validity !== undefined && validity.to <= clock.now());
}
