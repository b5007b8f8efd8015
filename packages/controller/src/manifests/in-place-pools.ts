// The manifests that a controller for InPlacePools needs besides its own Deployment.
import { inPlacePoolDefinition } from '@gardener-inplace/api/internal';
import type { Manifest } from '@gardener-inplace/kube-runtime';
import { accessManifests } from '@gardener-inplace/kube-runtime/internal';
import {
  disruptionAccess,
  eventAccess,
  inPlacePoolAccess,
  nodeLeaseAccess,
  ownNamespaceAccess,
  targetAccess,
  workloadAccess,
} from '../access.js';

/**
 * Builds the CRD, and the roles and bindings of the controller's account. The rights do not depend
 * on a policy, because any pool may ask for `waitForPods` or name a Secret of the namespace.
 */
export function inPlacePoolManifests(program: string, namespace: string): readonly Manifest[] {
  const common = {
    program,
    name: `${program}:in-place-pools`,
    subject: { kind: 'ServiceAccount', name: program, namespace },
  } as const;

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
