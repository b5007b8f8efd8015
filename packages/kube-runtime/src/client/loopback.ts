// Decides which connections stay on this machine, and keeps them there.
import type { LookupAddress } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';

export const isLoopbackAddress = (hostname: string): boolean =>
  hostname === '[::1]' || (isIP(hostname) === 4 && hostname.startsWith('127.'));

const isLocalhost = (hostname: string): boolean =>
  hostname === 'localhost' || hostname.endsWith('.localhost');

/** Takes the `hostname` of a URL. A name is loopback only if it is dialed with `pinLocalhost`. */
export const isLoopback = (hostname: string): boolean =>
  isLoopbackAddress(hostname) || isLocalhost(hostname);

const loopbackAddresses: readonly LookupAddress[] = [
  { address: '127.0.0.1', family: 4 },
  { address: '::1', family: 6 },
];

const lookUpLoopback: LookupFunction = (_, { all }, done) => {
  process.nextTick(() => done(null, all ? [...loopbackAddresses] : '127.0.0.1', 4));
};

/**
 * Options for `net.connect` that take `localhost` and its subdomains to loopback, as curl does (RFC
 * 6761, section 6.3). The system's resolver may ask a DNS server, which can name any host.
 */
export const pinLocalhost = (hostname: string): { readonly lookup?: LookupFunction } =>
  isLocalhost(hostname) ? { lookup: lookUpLoopback } : {};
