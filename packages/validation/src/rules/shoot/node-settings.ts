// Rules for the settings that a pool passes on to its nodes: labels, annotations, taints, sysctls
// and the CA bundle.

import { entriesOf, memberAt, membersOf } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import {
  duplicate,
  fieldPath,
  forbidden,
  invalid,
  required,
  type FieldPath,
  type Finding,
  type Rule,
} from '../../rule.js';
import {
  checkPoolField,
  collect,
  oneOf,
  repeated,
  stringAt,
  type Findings,
} from '../field-checks.js';
import {
  byteLength,
  isLabelKey,
  isLabelValue,
  isPemCertificate,
  isSysctlKey,
} from '../string-formats.js';

const keyMessage =
  '"{key}" is not a valid key: use up to 63 letters, digits, -, _ or ., with a letter or digit at both ends and an optional prefix such as example.com/';
const valueMessage =
  '"{value}" is not a valid value: use up to 63 letters, digits, -, _ or ., with a letter or digit at both ends';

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
    ...checkPoolField(shoot, 'labels', checkLabels),
    ...checkPoolField(shoot, 'annotations', checkAnnotations),
  ],
};

const checkLabels = (labels: unknown, path: FieldPath): Findings =>
  collect(Object.keys(membersOf(labels)), (key) => [
    ...checkLabelKey(key, path),
    ...checkLabelValue(stringAt(labels, key), path),
  ]);

const maxAnnotationBytes = 256 * 1024;

const checkAnnotations = (annotations: unknown, path: FieldPath): Findings => {
  const keys = Object.keys(membersOf(annotations));
  const bytes = keys.reduce(
    (sum, key) => sum + byteLength(key) + byteLength(stringAt(annotations, key)),
    0,
  );

  // Kubernetes ignores letter case when it checks the key of an annotation.
  const findings = collect(keys, (key) =>
    isLabelKey(key.toLowerCase()) ? [] : checkLabelKey(key, path),
  );
  if (bytes <= maxAnnotationBytes) return findings;
  return [...findings, invalid(path, undefined, { problem: 'size', bytes })];
};

const checkLabelKey = (key: string, path: FieldPath): Findings =>
  isLabelKey(key) ? [] : [invalid(path, key, { problem: 'key', key })];

const checkLabelValue = (value: string, path: FieldPath): Findings =>
  isLabelValue(value) ? [] : [invalid(path, value, { problem: 'value', value })];

const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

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
  check: ({ shoot }) => checkPoolField(shoot, 'taints', checkTaints),
};

function checkTaints(value: unknown, path: FieldPath): Findings {
  const taints = entriesOf(value);
  const names = Array.from(
    taints,
    (taint) => `${stringAt(taint, 'key')}:${stringAt(taint, 'effect')}`,
  );
  return [
    ...collect(taints, (taint, index) => checkTaint(taint, path.index(index))),
    ...repeated(names, (name, index) =>
      duplicate(path.index(index), name, { problem: 'repeated', name }),
    ),
  ];
}

function checkTaint(taint: unknown, path: FieldPath): Findings {
  const key = stringAt(taint, 'key');
  const findings = [...checkLabelKey(key, path.child('key'))];
  if (key === 'node.gardener.cloud/critical-components-not-ready') {
    findings.push(forbidden(path.child('key'), key, { problem: 'reserved' }));
  }
  findings.push(...checkLabelValue(stringAt(taint, 'value'), path.child('value')));
  findings.push(...checkTaintEffect(stringAt(taint, 'effect'), path.child('effect')));
  return findings;
}

function checkTaintEffect(effect: string, path: FieldPath): Findings {
  if (effect !== '') return oneOf(effect, path, taintEffects);
  return [required(path, undefined, { problem: 'missing', supported: taintEffects })];
}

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
    const shootSysctls = memberAt(shoot.spec, 'provider', 'workersSettings', 'sysctls');
    const poolFindings = checkPoolField(shoot, 'sysctls', checkSysctls);
    if (shootSysctls === undefined || shoot.pools.length === 0) return poolFindings;
    return [
      ...poolFindings,
      ...checkSysctls(shootSysctls, fieldPath('spec', 'provider', 'workersSettings', 'sysctls')),
    ];
  },
};

function checkSysctls(sysctls: unknown, sysctlsPath: FieldPath): Findings {
  const findings: Finding[] = [];
  for (const [key, value] of Object.entries(membersOf(sysctls))) {
    // Kubernetes writes an empty name in a path as `[]`.
    const path = key === '' ? sysctlsPath.key(key) : sysctlsPath.child(key);
    if (!isSysctlKey(key)) findings.push(invalid(path, key, { problem: 'key' }));
    if (value === '' || value === null) {
      findings.push(required(path, undefined, { problem: 'missing' }));
    }
  }
  return findings;
}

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
    checkPoolField(shoot, 'caBundle', (bundle, path) =>
      typeof bundle === 'string' && !isPemCertificate(bundle) ? [invalid(path)] : [],
    ),
};
