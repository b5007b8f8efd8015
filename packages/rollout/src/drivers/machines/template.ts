import {
  type MachineDeployment,
  type MachineSet,
  type MachineTemplate,
  marks,
  type ObjectMeta,
} from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { readableMetadata } from '@gardener-inplace/node-state/internal';

export const isSameTemplate = (a: MachineTemplate, b: MachineTemplate): boolean =>
  a.spec.class.name === b.spec.class.name &&
  formatTemplateIdentity(a) === formatTemplateIdentity(b);

/**
 * The fields whose change starts an update: labels (except the hash), annotations, provider ID and
 * class. The node template and the machine configuration are copied to existing machines instead,
 * and the kind of the class is ignored.
 *
 * @source machine-controller-manager, deployment_util.go
 */
function formatTemplateIdentity(template: MachineTemplate): string {
  const { [marks.templateHash]: _, ...labels } = template.metadata?.labels ?? {};
  const { apiGroup, name } = template.spec.class;
  return canonical({
    labels,
    annotations: template.metadata?.annotations,
    providerID: template.spec.providerID,
    class: { apiGroup, name },
  });
}

/** The hash of a deployment's current template. */
export const templateHashOf = (deployment: MachineDeployment): string => {
  const { spec, status } = deployment;
  return safeName(fnv32a(formatTemplateIdentity(spec.template) + (status?.collisionCount ?? '')));
};

export const setNameOf = (deployment: MachineDeployment): string =>
  `${deployment.metadata?.name}-${templateHashOf(deployment).slice(0, 5)}`;

/**
 * The name of a set's nth machine. It is deterministic, so a repeated create fails instead of
 * making a second machine.
 */
export function machineNameOf(set: MachineSet, ordinal: number): string {
  const { name, uid } = set.metadata ?? {};
  return `${name}-${safeName(fnv32a(`${uid}/${ordinal}`))
    .padEnd(5, 'b')
    .slice(0, 5)}`;
}

/** The template hash of a set, or its name if the label is missing. */
export const hashOfSet = ({ metadata }: MachineSet): string =>
  metadata?.labels?.[marks.templateHash] ?? metadata?.name ?? '';

/** The pool label of the deployment or its template, or else the deployment's name. */
export const poolNameOf = ({ metadata, spec }: MachineDeployment): string =>
  metadata?.labels?.[marks.pool] ??
  spec.template.metadata?.labels?.[marks.pool] ??
  metadata?.name ??
  '';

/** The Kubernetes version in the labels of a deployment's node template, if it has one. */
export const templateVersionOf = ({ spec }: MachineDeployment): string | undefined =>
  readableMetadata(
    spec.template.spec.nodeTemplate as { readonly metadata?: ObjectMeta } | undefined,
  ).labels?.[marks.kubernetesVersion];

/** When a set's template became the current one. */
export interface WantedSince {
  /** RFC 3339. */
  readonly since: string;
  /** Checksum of the agents' configuration at that time. Undefined if it was unknown. */
  readonly checksum: string | undefined;
}

/** The annotation `wanted-since` for a set that gets this revision. */
export const wantedNote = (
  revision: string,
  since: string,
  checksum: string | undefined,
): Readonly<Record<string, string>> => ({
  [marks.wantedSince]: [revision, since, ...(checksum === undefined ? [] : [checksum])].join(' '),
});

export const readRevisionAnnotation = ({ metadata }: MachineSet): string =>
  metadata?.annotations?.[marks.revision] || '0';

/**
 * Parses the annotation `wanted-since`. Undefined if it belongs to another revision: when a
 * template returns, machine-controller-manager raises the revision but does not update the
 * annotation.
 */
export function parseWantedSince(set: MachineSet): WantedSince | undefined {
  const [revision, since = '', checksum] =
    set.metadata?.annotations?.[marks.wantedSince]?.split(' ') ?? [];
  return revision !== readRevisionAnnotation(set) || Number.isNaN(Date.parse(since))
    ? undefined
    : { since, checksum };
}

/**
 * Scale-up is disabled on old sets. When a template returns, it is enabled in the patch that renews
 * `wanted-since`.
 */
export const isGrowthOff = (set: MachineSet): boolean =>
  set.metadata?.labels?.[marks.scaleUpDisabled] !== undefined;

/** JSON with sorted keys, and without null or empty fields. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (typeof value === 'object' && value !== null) {
    let members = '';
    for (const key of Object.keys(value).sort()) {
      const text = canonical((value as Readonly<Record<string, unknown>>)[key]);
      if (text !== 'null' && text !== '{}' && text !== '[]') {
        members += `${members && ','}${JSON.stringify(key)}:${text}`;
      }
    }
    return `{${members}}`;
  }
  return value === undefined ? 'null' : JSON.stringify(value);
}

const safeLetters = 'bcdfghjklmnpqrstvwxz2456789';

/** Encodes a number for names and labels. The alphabet has no vowels, so it spells no words. */
function safeName(value: number): string {
  let text = '';
  for (let rest = value; text === '' || rest > 0; rest = Math.floor(rest / safeLetters.length)) {
    text += safeLetters[rest % safeLetters.length]!;
  }
  return text;
}
