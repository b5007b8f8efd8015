// Checks the name of a worker pool.

const dnsLabel = /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/;

/**
 * Whether a pool's name is a DNS label of RFC 1123. The name becomes part of label selectors and of
 * the names of other objects, such as the conductor's Lease.
 */
export const isPoolName = (name: string): boolean => dnsLabel.test(name);
