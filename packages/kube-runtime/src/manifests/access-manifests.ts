import type { AccessRule } from '../access-review/missing-access.js';
import type { KubeObject } from '../client/port.js';

/** An object to apply. */
export type Manifest = KubeObject & Readonly<Record<string, unknown>>;

/** Options of `accessManifests`. */
export interface AccessManifestOptions {
  /** The program that gets the rights; the value of the label `app.kubernetes.io/name`. */
  readonly program: string;
  /** Name of the role. Default: `program`. */
  readonly name?: string;
  /** Name of the binding. Default: `name`. */
  readonly bindingName?: string;
  /** Namespace in which the rules apply. Default: the whole cluster. */
  readonly namespace?: string;
  /** The rules of the role. If the list is empty, no manifests are returned. */
  readonly rules: readonly AccessRule[];
  /** The service account, user or group that is bound to the role. */
  readonly subject:
    | { readonly kind: 'ServiceAccount'; readonly name: string; readonly namespace: string }
    | { readonly kind: 'User' | 'Group'; readonly name: string };
}

const apiGroup = 'rbac.authorization.k8s.io';

export const programLabels = (program: string): Readonly<Record<string, string>> => ({
  'app.kubernetes.io/name': program,
});

/**
 * A Role or ClusterRole with exactly these rules, and its binding. Empty if there are no rules.
 *
 * @example
 * accessManifests({
 *   program: 'labeller',
 *   rules,
 *   subject: { kind: 'ServiceAccount', name: 'labeller', namespace: 'tools' },
 * });
 */
export function accessManifests(options: AccessManifestOptions): readonly Manifest[] {
  const { program, name = program, bindingName = name, namespace, rules, subject } = options;
  if (rules.length === 0) return [];
  const kind = namespace === undefined ? 'ClusterRole' : 'Role';
  const metadata = {
    ...(namespace !== undefined && { namespace }),
    labels: programLabels(program),
  };
  return [
    { apiVersion: `${apiGroup}/v1`, kind, metadata: { name, ...metadata }, rules },
    {
      apiVersion: `${apiGroup}/v1`,
      kind: `${kind}Binding`,
      metadata: { name: bindingName, ...metadata },
      roleRef: { apiGroup, kind, name },
      subjects: [subject.kind === 'ServiceAccount' ? subject : { ...subject, apiGroup }],
    },
  ];
}
