/** A complaint as both sides state it. */
export interface Complaint {
  readonly type: string;
  readonly field: string;
  readonly detail?: string;
}

const pool = 'spec\\.provider\\.workers\\[\\d+\\]';

/**
 * What our rules are about: the types and fields of their complaints. Upstream judges much else,
 * and some of it at the same field but with another type; that is left out.
 */
const scope: readonly (readonly [types: string, field: string])[] = [
  [
    'NotSupported|Forbidden|Required|Invalid|Duplicate',
    'metadata\\.annotations(\\[(maintenance\\.)?gardener\\.cloud/operation\\])?',
  ],
  ['Forbidden', 'spec'],
  ['Invalid', 'spec\\.kubernetes\\.kube\\w+\\.(featureGates|admissionPlugins|runtimeConfig).+'],
  ['Invalid|Forbidden', 'spec\\.kubernetes\\.version'],
  ['Forbidden', 'spec\\.hibernation\\.enabled'],
  ['Forbidden', 'spec\\.systemComponents\\.nodeLocalDNS'],
  ['\\w+', `spec\\.provider\\.workers(?!\\[\\d+\\]\\.controlPlane\\.).*`],
  ['Invalid', `${pool}\\.controlPlane\\.backup(\\.provider|\\.region)?`],
  ['\\w+', 'spec\\.kubernetes\\.kubelet.*'],
  ['\\w+', 'spec\\.maintenance\\.auto.*'],
  [
    'Invalid',
    '(metadata\\.namespace|spec\\.(seedName|secretBindingName|kubernetes\\.kubeControllerManager\\.nodeCIDRMaskSize))',
  ],
  [
    'Forbidden',
    'spec\\.(addons|hibernation|systemComponents|cloudProfileName|\\w+BindingName|dns\\.providers\\[\\d+\\]\\.secretName)',
  ],
  [
    'Forbidden',
    'spec\\.kubernetes\\.(kubeAPIServer|kubeProxy|kubeScheduler|clusterAutoscaler\\.|kubeControllerManager\\.featureGates).*',
  ],
];

const patterns = scope.map(([types, field]) => new RegExp(`^(${types}) ${field}$`, 's'));

/** The Go names of error types are sentences. */
const types: Readonly<Record<string, string>> = {
  FieldValueInvalid: 'Invalid',
  // Our error types have no TooLong.
  FieldValueTooLong: 'Invalid',
  FieldValueForbidden: 'Forbidden',
  FieldValueRequired: 'Required',
  FieldValueNotSupported: 'NotSupported',
  FieldValueDuplicate: 'Duplicate',
};

const short = (type: string): string => types[type] ?? type;

/** Type and field in one text, sorted: what is compared. */
export const written = (complaints: readonly Complaint[]): readonly string[] =>
  complaints.map(({ type, field }) => `${short(type)} ${field}`).sort();

export const isInScope = (complaint: string): boolean =>
  patterns.some((pattern) => pattern.test(complaint));

/**
 * Encryption at rest is ours only where a rotation locks it. Its other errors share type and field
 * with ours.
 */
export const isAboutEncryption = ({ field, detail = '' }: Complaint): boolean =>
  field.includes('.encryptionConfig.')
    ? !detail.includes('.phase')
    : field === 'spec.hibernation.enabled' && detail.includes('encryptionConfig');

/** The kind of a complaint: without positions and the keys of maps. */
export const kindOf = (complaint: string): string =>
  complaint.replaceAll(/\[\d+\]/g, '[]').replace(/(featureGates|sysctls|runtimeConfig).+/s, '$1[]');
