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

interface CertificateListener {
  changed(pair: CertificatePair): void;
  /** Called once when the files become unusable, not on every poll. */
  broken(error: unknown): void;
  /** Called on every read. */
  read(isUsable: boolean): void;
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
  const poller = new CertificatePoller(files, loaded, listener);
  const timer = setInterval(() => {
    void poller.poll();
  }, everyMilliseconds);
  timer.unref();
  return () => clearInterval(timer);
}

class CertificatePoller {
  private isBroken = false;
  private isReading = false;

  constructor(
    private readonly files: CertificateFiles,
    private inUse: CertificatePair,
    private readonly listener: CertificateListener,
  ) {}

  async poll(): Promise<void> {
    if (this.isReading) return;
    this.isReading = true;
    try {
      const pair = await readCertificate(this.files);
      const hasChanged = pair.cert + pair.key !== this.inUse.cert + this.inUse.key;
      if (hasChanged) this.listener.changed(pair);
      this.inUse = pair;
      this.isBroken = false;
      this.listener.read(true);
    } catch (error) {
      if (!this.isBroken) this.listener.broken(error);
      this.isBroken = true;
      this.listener.read(false);
    } finally {
      this.isReading = false;
    }
  }
}
