// Compares the templates of deployments and sets, derives hashes and names from them, and reads
// from a set since when its template is the desired one.
import {
  type MachineDeployment,
  type MachineSet,
  type MachineTemplate,
  marks,
} from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { readableMetadata } from '@gardener-inplace/node-state/internal';

/** The characters of generated names. There are no vowels, so that a name spells no words. */
const safeLetters = 'bcdfghjklmnpqrstvwxz2456789';

/** The number of generated characters at the end of the name of a set or machine. */
const suffixLength = 5;

/** Whether a machine can go from one template to the other without an update. */
export function isSameTemplate(a: MachineTemplate, b: MachineTemplate): boolean {
  if (a.spec.class.name !== b.spec.class.name) return false;
  return formatTemplateIdentity(a) === formatTemplateIdentity(b);
}

/** Whether a set has the current template of a deployment. */
export function hasTemplateOf(deployment: MachineDeployment, { spec }: MachineSet): boolean {
  return spec.template !== undefined && isSameTemplate(spec.template, deployment.spec.template);
}

/**
 * Formats the fields whose change starts an update: labels (except the hash), annotations, provider
 * ID and class. The node template and the machine configuration are copied to existing machines
 * instead, and the kind of the class is ignored.
 *
 * @source machine-controller-manager, deployment_util.go
 */
function formatTemplateIdentity(template: MachineTemplate): string {
  const { apiGroup, name } = template.spec.class;
  return toCanonicalJson({
    labels: labelsWithoutHash(template),
    annotations: template.metadata?.annotations,
    providerID: template.spec.providerID,
    class: { apiGroup, name },
  });
}

/** Returns the labels of a template, without the hash that the template of a set has. */
export function labelsWithoutHash(template: MachineTemplate): Readonly<Record<string, string>> {
  const { [marks.templateHash]: _, ...labels } = template.metadata?.labels ?? {};
  return labels;
}

/** Formats a value as JSON with sorted keys, and without null or empty fields. */
function toCanonicalJson(value: unknown): string {
  if (value === undefined) return 'null';
  if (Array.isArray(value)) return `[${value.map(toCanonicalJson).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);

  const fields: string[] = [];
  for (const key of Object.keys(value).sort()) {
    const json = toCanonicalJson((value as Readonly<Record<string, unknown>>)[key]);
    const isEmpty = json === 'null' || json === '{}' || json === '[]';
    if (!isEmpty) fields.push(`${JSON.stringify(key)}:${json}`);
  }
  return `{${fields.join(',')}}`;
}

/**
 * Returns the hash of a deployment's current template. It differs from machine-controller-manager's
 * hash, so a new set does not adopt the machines which that program created.
 */
export function templateHashOf({ spec, status }: MachineDeployment): string {
  return safeHash(formatTemplateIdentity(spec.template) + (status?.collisionCount ?? ''));
}

/** Returns the name of the set for a deployment's current template. */
export function setNameOf(deployment: MachineDeployment): string {
  return `${deployment.metadata?.name}-${templateHashOf(deployment).slice(0, suffixLength)}`;
}

/**
 * Returns the name of a set's nth machine. The name is deterministic, so a repeated create fails
 * instead of making a second machine.
 */
export function machineNameOf(set: MachineSet, ordinal: number): string {
  const { name, uid } = set.metadata ?? {};
  const suffix = safeHash(`${uid}/${ordinal}`).padEnd(suffixLength, 'b').slice(0, suffixLength);
  return `${name}-${suffix}`;
}

/** Hashes a string, and writes the hash in `safeLetters` for use in names and labels. */
function safeHash(text: string): string {
  let rest = fnv32a(text);
  let letters = '';
  do {
    letters += safeLetters.charAt(rest % safeLetters.length);
    rest = Math.floor(rest / safeLetters.length);
  } while (rest > 0);
  return letters;
}

/** Returns the template hash of a set, or its name if the label is missing. */
export function hashOfSet({ metadata }: MachineSet): string {
  return metadata?.labels?.[marks.templateHash] ?? metadata?.name ?? '';
}

/** Returns the pool label of the deployment or its template, or else the deployment's name. */
export function poolNameOf({ metadata, spec }: MachineDeployment): string {
  const label = metadata?.labels?.[marks.pool] ?? spec.template.metadata?.labels?.[marks.pool];
  return label ?? metadata?.name ?? '';
}

/** Returns the Kubernetes version in the labels of a deployment's node template, if it has one. */
export function templateVersionOf({ spec }: MachineDeployment): string | undefined {
  return readableMetadata(spec.template.spec.nodeTemplate).labels?.[marks.kubernetesVersion];
}

/** When a set's template became the current one. */
export interface WantedSince {
  /** RFC 3339. */
  readonly since: string;
  /** Checksum of the agents' configuration at that time. Undefined if it was unknown. */
  readonly checksum: string | undefined;
}

/** Builds the annotation `wanted-since` for a set that gets this revision. */
export function buildWantedSinceAnnotation(
  revision: string,
  since: string,
  checksum: string | undefined,
): Readonly<Record<string, string>> {
  const words = checksum === undefined ? [revision, since] : [revision, since, checksum];
  return { [marks.wantedSince]: words.join(' ') };
}

/** Parses the annotation `wanted-since`. Returns undefined if it is missing, malformed or stale. */
export function parseWantedSince(set: MachineSet): WantedSince | undefined {
  const words = set.metadata?.annotations?.[marks.wantedSince]?.split(' ') ?? [];
  const [revision, since = '', checksum] = words;

  // When a template returns, machine-controller-manager raises the revision of its set, but does
  // not update this annotation.
  if (revision !== readRevisionAnnotation(set)) return undefined;

  return Number.isNaN(Date.parse(since)) ? undefined : { since, checksum };
}

export function readRevisionAnnotation({ metadata }: MachineSet): string {
  return metadata?.annotations?.[marks.revision] || '0';
}

/**
 * Whether a set must not be scaled up, as is the case for old sets. When a template returns, the
 * patch that renews `wanted-since` enables its set again.
 */
export function isScaleUpDisabled(set: MachineSet): boolean {
  return set.metadata?.labels?.[marks.scaleUpDisabled] !== undefined;
}

/** Returns the revision of a set, or 0 if its annotation is missing or malformed. */
export function parseRevision(set: MachineSet): number {
  return Number.parseInt(readRevisionAnnotation(set), 10) || 0;
}
