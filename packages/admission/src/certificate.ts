import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';

/** Paths of PEM files, such as those of a mounted kubernetes.io/tls Secret. */
export interface CertificateFiles {
  readonly certificateFile: string;
  readonly keyFile: string;
}

/** A certificate and its private key, both in PEM. */
export interface CertificatePair {
  readonly cert: string;
  readonly key: string;
}

/**
 * Reads certificate and key together.
 *
 * @throws Error if a file is unreadable or not PEM, or if the key does not match the certificate.
 */
export async function readCertificate({
  certificateFile,
  keyFile,
}: CertificateFiles): Promise<CertificatePair> {
  const [cert, key] = await Promise.all([
    readFile(certificateFile, 'utf8'),
    readFile(keyFile, 'utf8'),
  ]);
  if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey(key))) {
    throw new Error('certificate and key do not match');
  }
  return { cert, key };
}

export interface CertificateListener {
  changed(pair: CertificatePair): void;
  broken(error: unknown): void;
  /** Called on every read. */
  read?(isUsable: boolean): void;
}

/**
 * Polls the files, because file watchers miss the symlink swap of a mounted Secret. Returns a
 * function that stops polling.
 */
export function watchCertificate(
  files: CertificateFiles,
  loaded: CertificatePair,
  everyMilliseconds: number,
  listener: CertificateListener,
): () => void {
  let known = loaded.cert + loaded.key;
  let isBroken = false;
  let isBusy = false;
  const look = async (): Promise<void> => {
    if (isBusy) return;
    isBusy = true;
    try {
      const pair = await readCertificate(files);
      if (known !== pair.cert + pair.key) listener.changed(pair);
      known = pair.cert + pair.key;
      isBroken = false;
      listener.read?.(true);
    } catch (error) {
      // Reported once, not on every poll.
      if (!isBroken) listener.broken(error);
      isBroken = true;
      listener.read?.(false);
    } finally {
      isBusy = false;
    }
  };
  const timer = setInterval(() => {
    void look();
  }, everyMilliseconds);
  timer.unref();
  return () => clearInterval(timer);
}
