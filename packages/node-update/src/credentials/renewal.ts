import { isKubeError } from '@gardener-inplace/kube-runtime';
import { paths } from '../paths.js';
import type { CertificateSubject, ClientCertificate } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import {
  agentSubject,
  type CredentialContext,
  type Destination,
  resolveDestination,
  tryKubeconfigs,
} from './api-access.js';
import { renderKubeconfig, parseKubeconfigTarget } from './kubeconfig.js';
import { renewalTime, type Validity, parseValidity } from './certificate.js';

export type NewKubeconfig = { readonly text: string } | { readonly problem: string };

/**
 * A kubeconfig with a new certificate, asked for with the present one, that the API server takes.
 * Nothing is written.
 */
export async function newAgentKubeconfig(
  agent: CredentialContext,
  request: (subject: CertificateSubject, destination: Destination) => Promise<ClientCertificate>,
): Promise<NewKubeconfig> {
  const destination = await resolveDestination(agent);
  if (destination === undefined) {
    return { problem: `${agent.settings.agentKubeconfig} names no API server` };
  }
  const certificate = await request(await agentSubject(agent), destination);
  const trial = await tryKubeconfigs(agent, [
    renderKubeconfig(destination.cluster, destination.authorities, certificate),
  ]);
  return 'accepted' in trial
    ? { text: trial.accepted }
    : { problem: `the API server refuses the new certificate: ${trial.refusal}` };
}

/**
 * How long the certificate in the agent's kubeconfig is good for; `undefined` where it speaks with
 * something else.
 */
export async function validityIn(
  { ports: { files } }: Pick<CredentialContext, 'ports'>,
  kubeconfig: Uint8Array,
): Promise<Validity | undefined> {
  const { 'client-certificate-data': data, 'client-certificate': file } =
    (await parseKubeconfigTarget(kubeconfig))?.user ?? {};
  if (typeof data === 'string') return parseValidity(Buffer.from(data, 'base64'));
  const bytes = typeof file === 'string' ? await files.read(file) : undefined;
  return bytes && parseValidity(bytes);
}

export const isDue = (validity: Validity | undefined, now: number): boolean =>
  validity !== undefined && now >= renewalTime(validity);

/**
 * Asks with the agent's own certificate. Where that is over, because the node was off for long,
 * with whatever else the node has: a bootstrap token, or the kubelet's certificate.
 */
export async function requestByAnyMeans(
  agent: CredentialContext,
  isExpired: boolean,
  subject: CertificateSubject,
  destination: Destination,
): Promise<ClientCertificate> {
  const { certificates, access } = agent.ports;
  const failures: string[] = [];
  const attempt = async (name: string, request: () => Promise<ClientCertificate> | undefined) => {
    try {
      return await request();
    } catch (error) {
      agent.signal.throwIfAborted();
      failures.push(`${name}: ${errorDetail(error)}`);
      if (name === own && !isExpired && !(isKubeError(error) && error.code === 401)) throw error;
      return undefined;
    }
  };
  const answer = await attempt(own, () => certificates?.request(subject, agent.signal));
  if (answer !== undefined) return answer;
  for (const { name, kubeconfig } of await otherMeans(agent, destination)) {
    const other = await attempt(name, () => access?.request(kubeconfig, subject, agent.signal));
    if (other !== undefined) return other;
  }
  throw new Error(failures.join('; '));
}

const own = 'the present certificate';

async function otherMeans(
  { ports: { files } }: CredentialContext,
  { cluster, authorities }: Destination,
) {
  const token = await files.read(paths.bootstrapToken);
  const certificate = await files.read(paths.kubeletClientCertificate);
  return [
    ...(token === undefined
      ? []
      : [
          {
            name: paths.bootstrapToken,
            identity: { token: new TextDecoder().decode(token).trim() },
          },
        ]),
    ...(certificate === undefined
      ? []
      : [{ name: paths.kubeletClientCertificate, identity: { certificate, key: certificate } }]),
  ].map(({ name, identity }) => ({
    name,
    kubeconfig: renderKubeconfig(cluster, authorities, identity),
  }));
}
