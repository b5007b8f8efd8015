import { X509Certificate } from 'node:crypto';

/** Milliseconds since the epoch. */
export interface Validity {
  readonly from: number;
  readonly to: number;
  /**
   * A number from 0 to 1 that is another one for every certificate, and always the same for one.
   */
  readonly spread: number;
}

/**
 * How long the first certificate of a PEM text is good for; `undefined` where there is none that
 * can be read.
 */
export function parseValidity(pem: Uint8Array | string): Validity | undefined {
  const text = typeof pem === 'string' ? pem : new TextDecoder().decode(pem);
  const block = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/.exec(text)?.[0];
  if (block === undefined) return undefined;
  try {
    const { validFrom, validTo, fingerprint256 } = new X509Certificate(block);
    return {
      from: Date.parse(validFrom),
      to: Date.parse(validTo),
      spread: parseInt(fingerprint256.slice(0, 2), 16) / 255,
    };
  } catch {
    return undefined;
  }
}

/**
 * When a certificate is to be renewed: between 76 and 84 % of its life. Nodes that got theirs in
 * the same minute ask for the next one hours apart, and an agent that is started again asks no
 * earlier or later for it.
 */
export const renewalTime = ({ from, to, spread }: Validity): number =>
  from + (to - from) * (0.76 + 0.08 * spread);
