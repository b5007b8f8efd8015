// Refuses certificates and keys that are not PEM. Otherwise they would fail as a network error,
// which a caller retries forever.
import { hasCertificate } from '../connection-options.js';
import { KubeError } from '../error.js';
import type { TlsFacts } from './access.js';

const help = 'it must be PEM, which begins with -----BEGIN, and in a kubeconfig PEM in base64';

/**
 * Creates a check that throws a `KubeError`. It runs for every request, so it parses only what has
 * changed since the last one.
 *
 * @param kubeconfig the file that the certificates come from, if any
 */
export function createPemCheck(kubeconfig?: string): (facts: TlsFacts) => void {
  let accepted: TlsFacts = {};
  return (facts) => {
    const isUnchanged =
      facts.ca === accepted.ca && facts.cert === accepted.cert && facts.key === accepted.key;
    if (isUnchanged) return;
    checkPem(facts, kubeconfig);
    accepted = facts;
  };
}

function checkPem({ ca, cert, key, rejectUnauthorized }: TlsFacts, kubeconfig?: string): void {
  const unreadable = (reason: string, subject: string): KubeError =>
    new KubeError({ code: 0, reason, message: `${subject} cannot be read; ${help}`, kubeconfig });

  const verifiesServer = rejectUnauthorized !== false;
  if (verifiesServer && ca?.length && !hasCertificate(ca)) {
    throw unreadable('ClientConfiguration', 'the certificate authority');
  }
  if (cert?.length && !hasCertificate(cert)) {
    throw unreadable('ClientCredentials', 'the client certificate');
  }
  if (key?.length && !String(key).includes('PRIVATE KEY-----')) {
    throw unreadable('ClientCredentials', 'the client key');
  }
}
