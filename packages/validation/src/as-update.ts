import { toPlain, type Input, type Shoot } from '@gardener-inplace/api';
import { withValueAt } from './defaulting/edits.js';
import { memberAt, membersOf, type Members } from './unknown-value.js';

/** Assigned once, by the scheduler or on creation. The server refuses, or picks anew, if an update leaves them out. */
const assigned: readonly (readonly string[])[] = [
  ['seedName'],
  ['schedulerName'],
  ['tolerations'],
  ['dns', 'domain'],
  ['networking', 'pods'],
  ['networking', 'services'],
  ['networking', 'nodes'],
  ['networking', 'ipFamilies'],
  ['networking', 'providerConfig'],
  ['maintenance', 'timeWindow'],
  ['kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSize'],
  ['kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSizeIPv6'],
];

/**
 * A manifest as the body of a request that replaces the stored Shoot. It keeps the stored metadata and what Gardener assigned:
 * seed, domain, networks, maintenance window. Any other setting that the manifest leaves out is taken out.
 *
 * ```ts
 * await client.replace(resources.shoots, asUpdateOf(stored, manifest), { dryRun: true });
 * ```
 */
export function asUpdateOf(stored: Input<Shoot>, manifest: Input<Shoot>): Shoot {
  let spec = memberAt(manifest, 'spec');
  for (const path of assigned) {
    const value = memberAt(stored, 'spec', ...path);
    if (value !== undefined && memberAt(spec, ...path) === undefined) spec = withValueAt(spec, path, value);
  }
  const [before, after] = [membersOf(memberAt(stored, 'metadata')), membersOf(memberAt(manifest, 'metadata'))];
  const merged = (name: string): Members => ({ ...membersOf(before[name]), ...membersOf(after[name]) });
  const metadata = { ...after, ...before, labels: merged('labels'), annotations: merged('annotations') };
  return toPlain<unknown>({ ...membersOf(stored), ...membersOf(manifest), metadata, spec, status: memberAt(stored, 'status') }) as Shoot;
}
