/**
 * The files on a host that have the output of its commands. The node agent writes them for root
 * alone, and the plugin names them.
 */
export const commandLogs = {
  /** The latest `prepare` or `apply` of an InPlacePool, or the OS command of a Shoot. */
  update: '/var/lib/gardener-inplace-node-agent/os-update.log',
  /** The latest `upToDate` of each InPlacePool. */
  upToDate: '/var/lib/gardener-inplace-node-agent/up-to-date.log',
} as const;
