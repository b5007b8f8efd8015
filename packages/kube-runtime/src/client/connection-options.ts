// The TLS and socket options of every connection that our programs open. They make Node.js connect
// wherever a Go program such as kubectl or containerd would.
import { X509Certificate } from 'node:crypto';
import type { ConnectionOptions } from 'node:tls';
import { rootsWithExtraCaCerts } from './access/system-roots.js';

/** What a caller may decide about the server's certificate. */
type Trust = Pick<ConnectionOptions, 'ca' | 'rejectUnauthorized'>;

export const keepAliveProbeMilliseconds = 30_000;

/** The options for `net.connect`. */
export const socketOptions = {
  // Node.js gives up on each address but the last after this time, whereas Go lets the attempt run
  // on. Its default of 250 ms is too short for a distant server (nodejs/node#54359).
  autoSelectFamilyAttemptTimeout: 1000,
} as const;

/** Builds the options for `tls.connect`. They include `socketOptions`. */
export function buildTlsOptions({ ca, rejectUnauthorized }: Trust): ConnectionOptions {
  const authorities = splitCertificates(ca);
  return {
    ...socketOptions,
    // An issuing CA is trusted without its root.
    allowPartialTrustChain: true,
    // With that option, Node.js 20 forgets NODE_EXTRA_CA_CERTS unless `ca` lists them.
    ca: authorities.length > 0 ? authorities : rootsWithExtraCaCerts()?.flatMap(splitCertificates),
    // Always set, so that NODE_TLS_REJECT_UNAUTHORIZED cannot turn the check off.
    rejectUnauthorized: rejectUnauthorized !== false,
  };
}

/**
 * Whether a bundle has a certificate in PEM. TLS silently skips everything else, and then fails as
 * if the server's certificate were at fault.
 */
export function hasCertificate(bundle: string | Buffer): boolean {
  return splitCertificates(bundle).some(isCertificate);
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0;
  } catch {
    return false;
  }
}

/** Node.js stops reading a bundle at a damaged certificate, whereas Go skips that certificate. */
function splitCertificates(bundles: Trust['ca']): string[] {
  const parts = [bundles ?? []].flat().flatMap((bundle) => String(bundle).split(/(?=-----BEGIN )/));
  return parts.filter((part) => part !== '');
}
