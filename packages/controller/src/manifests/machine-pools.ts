// The roles and bindings that a controller for Gardener's MachineDeployments needs, by cluster.
import type { Manifest } from '@gardener-inplace/kube-runtime';
import {
  type AccessManifestOptions,
  accessManifests,
} from '@gardener-inplace/kube-runtime/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import {
  agentSecretAccess,
  controlAccess,
  disruptionAccess,
  eventAccess,
  nodeLeaseAccess,
  shootInfoAccess,
  targetAccess,
  workloadAccess,
} from '../access.js';
import { callSecretAccess } from '../calls/policy.js';

/** The facts about one controller that decide its rights. */
export interface Installation {
  readonly program: string;
  /** The namespace of the machines, in which the controller runs. */
  readonly namespace: string;
  readonly policy: PoolPolicy | undefined;
  /** The pools that run Gardener's own node agent. */
  readonly pools: readonly string[];
  /** The controller's user in the cluster with the nodes, if that is another cluster. */
  readonly targetUser: string | undefined;
}

/** Builds the rights in the namespace of the machines. */
export function controlAccessManifests(installation: Installation): readonly Manifest[] {
  return accessManifests({
    program: installation.program,
    bindingName: buildBindingName(installation),
    subject: serviceAccountOf(installation),
    namespace: installation.namespace,
    rules: [...controlAccess, ...eventAccess],
  });
}

/** Builds the rights in the cluster with the nodes. A role without rules yields no manifests. */
export function targetAccessManifests(installation: Installation): readonly Manifest[] {
  const { program, namespace, policy, pools, targetUser } = installation;
  const bindingName = buildBindingName(installation);
  const subject: AccessManifestOptions['subject'] =
    targetUser === undefined ? serviceAccountOf(installation) : { kind: 'User', name: targetUser };
  const common = { program, subject };

  // Events about nodes go to `default`, because nodes have no namespace. A controller that runs
  // there already has that right from `controlAccessManifests`.
  const runsInDefault = namespace === 'default' && targetUser === undefined;

  return [
    ...accessManifests({ ...common, bindingName, rules: [...targetAccess, ...disruptionAccess] }),
    ...accessManifests({
      ...common,
      name: `${bindingName}:workloads`,
      rules: policy?.waitForPods ? workloadAccess : [],
    }),
    ...accessManifests({ ...common, name: `${bindingName}:node-leases`, ...nodeLeaseAccess }),
    ...accessManifests({
      ...common,
      bindingName,
      namespace: 'default',
      rules: runsInDefault ? [] : eventAccess,
    }),
    ...accessManifests({
      ...common,
      name: `${bindingName}:agent-secrets`,
      namespace: 'kube-system',
      rules: agentSecretAccess(pools),
    }),
    ...accessManifests({
      ...common,
      name: `${bindingName}:shoot-info`,
      namespace: 'kube-system',
      rules: policy?.window === 'shoot' ? shootInfoAccess : [],
    }),
    ...callSecretAccess(policy).flatMap((access) =>
      accessManifests({ ...common, name: `${bindingName}:calls`, ...access }),
    ),
  ];
}

/**
 * Names the bindings after the namespace, because each namespace may have its own controller. Such
 * controllers share the roles that are equal, but not the bindings.
 */
function buildBindingName({ program, namespace }: Installation): string {
  return `${program}:${namespace}`;
}

function serviceAccountOf({ program, namespace }: Installation): AccessManifestOptions['subject'] {
  return { kind: 'ServiceAccount', name: program, namespace };
}
