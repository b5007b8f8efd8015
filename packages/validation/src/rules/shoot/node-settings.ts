import { entriesOf, memberAt, membersOf } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import {
  duplicate,
  fieldPath,
  forbidden,
  invalid,
  required,
  type FieldPath,
  type Rule,
} from '../../rule.js';
import {
  byteLength,
  collect,
  inPools,
  isLabelKey,
  isLabelValue,
  isPemCertificate,
  isSysctlKey,
  oneOf,
  repeated,
  stringAt,
  type Findings,
} from '../field-checks.js';

const keyMessage =
  '"{key}" is not a valid key: use up to 63 letters, digits, -, _ or ., with a letter or digit at both ends and an optional prefix such as example.com/';
const valueMessage =
  '"{value}" is not a valid value: use up to 63 letters, digits, -, _ or ., with a letter or digit at both ends';

const keyFindings = (key: string, path: FieldPath): Findings =>
  isLabelKey(key) ? [] : [invalid(path, key, { problem: 'key', key })];
const valueFindings = (value: string, path: FieldPath): Findings =>
  isLabelValue(value) ? [] : [invalid(path, value, { problem: 'value', value })];

const labelFindings = (labels: unknown, path: FieldPath): Findings =>
  collect(Object.keys(membersOf(labels)), (key) => [
    ...keyFindings(key, path),
    ...valueFindings(stringAt(labels, key), path),
  ]);

const annotationFindings = (annotations: unknown, path: FieldPath): Findings => {
  const keys = Object.keys(membersOf(annotations));
  const bytes = keys.reduce(
    (sum, key) => sum + byteLength(key) + byteLength(stringAt(annotations, key)),
    0,
  );
  return [
    ...collect(keys, (key) => (isLabelKey(key.toLowerCase()) ? [] : keyFindings(key, path))),
    ...(bytes > 256 * 1024 ? [invalid(path, undefined, { problem: 'size', bytes })] : []),
  ];
};

/** These values are copied to the nodes, so the Shoot's API server has to accept them. */
export const nodeMetadata: Rule<ShootState> = {
  id: 'V-SHOOT-44',
  sentence: 'The labels and annotations of a pool are valid in Kubernetes.',
  condition:
    'Invalid for a malformed key or label value, and for more than 256 KiB of annotations.',
  source: 'ValidateWorker',
  messages: {
    'V-SHOOT-44/key': keyMessage,
    'V-SHOOT-44/value': valueMessage,
    'V-SHOOT-44/size': 'the annotations take {bytes} bytes: shorten them to 256 KiB',
  },
  check: ({ shoot }) => [
    ...inPools(shoot, 'labels', labelFindings),
    ...inPools(shoot, 'annotations', annotationFindings),
  ],
};

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

const taintFindings = (taint: unknown, path: FieldPath): Findings => {
  const key = stringAt(taint, 'key');
  const effect = stringAt(taint, 'effect');
  return [
    ...keyFindings(key, path.child('key')),
    ...(key === 'node.gardener.cloud/critical-components-not-ready'
      ? [forbidden(path.child('key'), key, { problem: 'reserved' })]
      : []),
    ...valueFindings(stringAt(taint, 'value'), path.child('value')),
    ...(effect === ''
      ? [required(path.child('effect'), undefined, { problem: 'missing', supported: effects })]
      : oneOf(effect, path.child('effect'), effects)),
  ];
};

/** A node has at most one taint for each key and effect. */
export const nodeTaints: Rule<ShootState> = {
  id: 'V-SHOOT-45',
  sentence: 'The taints of a pool are valid in Kubernetes.',
  condition:
    "Invalid for a malformed key or value; Required or NotSupported for the effect; Forbidden for Gardener's own key; Duplicate for a repeated key and effect.",
  source: 'validateTaints',
  messages: {
    'V-SHOOT-45/key': keyMessage,
    'V-SHOOT-45/value': valueMessage,
    'V-SHOOT-45/reserved': 'Gardener sets this taint itself: remove it',
    'V-SHOOT-45/missing': 'must be set: use one of {supported}',
    'V-SHOOT-45/unknown': '"{value}" is not supported: use one of {supported}',
    'V-SHOOT-45/repeated': '{name} is listed more than once: remove one',
  },
  check: ({ shoot }) =>
    inPools(shoot, 'taints', (taints, path) => [
      ...collect(entriesOf(taints), (taint, index) => taintFindings(taint, path.index(index))),
      ...repeated(
        Array.from(
          entriesOf(taints),
          (taint) => `${stringAt(taint, 'key')}:${stringAt(taint, 'effect')}`,
        ),
        (name, index) => duplicate(path.index(index), name, { problem: 'repeated', name }),
      ),
    ]),
};

const entryPath = (path: FieldPath, key: string): FieldPath =>
  key === '' ? path.key(key) : path.child(key);

const sysctlFindings = (sysctls: unknown, path: FieldPath): Findings =>
  collect(Object.entries(membersOf(sysctls)), ([key, value]) => [
    ...(isSysctlKey(key) ? [] : [invalid(entryPath(path, key), key, { problem: 'key' })]),
    ...(value === '' || value === null
      ? [required(entryPath(path, key), undefined, { problem: 'missing' })]
      : []),
  ]);

/** Sysctls are written to a file on every node, where a malformed entry cannot be applied. */
export const nodeSysctls: Rule<ShootState> = {
  id: 'V-SHOOT-46',
  sentence: 'Sysctls name a kernel parameter and have a value.',
  condition: 'Invalid for a malformed key; Required for an empty value.',
  source: 'ValidateSysctls',
  messages: {
    'V-SHOOT-46/key': 'must be the name of a kernel parameter, such as net.core.somaxconn',
    'V-SHOOT-46/missing': 'has no value: set one or remove the entry',
  },
  check: ({ shoot }) => {
    const shared = memberAt(shoot.spec, 'provider', 'workersSettings', 'sysctls');
    const ofPools = inPools(shoot, 'sysctls', sysctlFindings);
    if (shared === undefined || shoot.pools.length === 0) return ofPools;
    return [
      ...ofPools,
      ...sysctlFindings(shared, fieldPath('spec', 'provider', 'workersSettings', 'sysctls')),
    ];
  },
};

/**
 * Catches what goes wrong when a certificate is pasted: base64 of the whole file, lost line breaks,
 * missing lines.
 */
export const nodeCABundle: Rule<ShootState> = {
  id: 'V-SHOOT-47',
  sentence: 'The CA bundle of a pool starts with a PEM certificate.',
  condition: 'Invalid when the first PEM block is missing, incomplete or of another type.',
  exceptions: 'The fields of the certificate are not decoded.',
  source: 'ValidateWorker',
  messages: {
    'V-SHOOT-47':
      'must be a complete PEM certificate, from -----BEGIN CERTIFICATE----- on and with its line breaks',
  },
  check: ({ shoot }) =>
    inPools(shoot, 'caBundle', (bundle, path) =>
      typeof bundle === 'string' && !isPemCertificate(bundle) ? [invalid(path)] : [],
    ),
};
