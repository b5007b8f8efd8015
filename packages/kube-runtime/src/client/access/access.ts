import type { checkServerIdentity } from 'node:tls';

/** A subset of the options of `tls.connect`. */
export interface TlsFacts {
  readonly ca?: string | Buffer;
  readonly cert?: string | Buffer;
  readonly key?: string | Buffer;
  readonly servername?: string;
  readonly checkServerIdentity?: typeof checkServerIdentity;
  readonly rejectUnauthorized?: boolean;
}

/** The headers and TLS options that authenticate one request. */
export interface Credentials {
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly tls: TlsFacts;
}

/** The address of one API server, and the source of its credentials. */
export interface Access {
  /** The kubeconfig files that it was read from, for errors. */
  readonly kubeconfig?: string;
  readonly server: URL;
  /** Wins over the environment's proxy. */
  readonly proxyUrl?: string | undefined;
  readonly disableCompression?: boolean | undefined;
  /** The namespace that the kubeconfig's context names. */
  readonly namespace?: string | undefined;
  /**
   * Asked before every request, so that rotated tokens and certificates take effect. `rejected`
   * says that the server just answered 401 to the previous credentials: whatever is cached is to be
   * fetched again.
   */
  credentials(request: { readonly rejected: boolean }): Promise<Credentials>;
  /**
   * A user may be logging in, so a request's timeout is paused while its credentials are prepared.
   */
  readonly isAttended?: boolean;
  /** Cancels a running fetch of credentials, once no request is waiting for it. */
  abandon?(): void;
}
