import { inPlacePoolDefinition } from '@gardener-inplace/api';
import { accessManifests, type Manifest } from '@gardener-inplace/kube-runtime';
import * as access from '../access.js';

/**
 * The CRD, and the rights of a controller for InPlacePools. Any pool may ask for `waitForPods` or
 * name a Secret of the namespace.
 */
export function poolInstallation(program: string, namespace: string): readonly Manifest[] {
  const common = {
    program,
    name: `${program}:in-place-pools`,
    subject: { kind: 'ServiceAccount', name: program, namespace },
  } as const;
  const {
    disruptionAccess,
    eventAccess,
    inPlacePoolAccess,
    nodeLeaseAccess,
    ownNamespaceAccess,
    targetAccess,
    workloadAccess,
  } = access;
  return [
    inPlacePoolDefinition as unknown as Manifest,
    ...accessManifests({
      ...common,
      rules: [...inPlacePoolAccess, ...targetAccess, ...disruptionAccess, ...workloadAccess],
    }),
    ...accessManifests({ ...common, namespace, rules: ownNamespaceAccess }),
    ...accessManifests({ ...common, name: `${program}:node-leases`, ...nodeLeaseAccess }),
    // Events about nodes and pools go to `default`, because neither has a namespace.
    ...accessManifests({
      ...common,
      name: `${program}:pool-events`,
      namespace: 'default',
      rules: eventAccess,
    }),
  ];
}
