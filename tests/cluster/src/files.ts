import { join } from 'node:path';

/** The scripts that stand in for a machine's `systemctl` and `update-os`. */
export const machinePrograms = join(import.meta.dirname, '../machine');

/**
 * The folder with the Shoot, CloudProfile, nodes and workloads that the manual uses. Only there in
 * a clone.
 */
export const sampleManifests = join(import.meta.dirname, '../../../examples/quickstart');
