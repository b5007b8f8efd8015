// Rules that a Shoot uses only the fields, feature gates, admission plugins and APIs that its
// Kubernetes minor has. A minor is written as a number here: 34 means Kubernetes 1.34.

import {
  admissionPlugins,
  alwaysSupported,
  apis,
  featureGates,
  newestMinor,
  oldestMinor,
  type History,
} from '../../model/feature-history.generated.js';
import { entriesOf, memberAt, membersOf } from '../../model/input.js';
import type { ShootState, ShootUpdate } from '../../model/shoot-update.js';
import { isSelfHosted, type ShootView } from '../../model/shoot.js';
import { parseKubernetesMinor } from '../../model/versions.js';
import {
  fieldPath,
  forbidden,
  invalid,
  type FieldPath,
  type Finding,
  type Rule,
} from '../../rule.js';
import { checkKubelets, collect, stringAt, type Findings } from '../field-checks.js';

/**
 * Gardener retires a field together with a Kubernetes minor, so an update can be refused for a
 * field that it does not touch.
 */
export const fieldsOfMinor: Rule<ShootState & Partial<ShootUpdate>> = {
  id: 'V-SHOOT-53',
  sentence: 'A Shoot sets only fields that its Kubernetes minor supports.',
  condition:
    'Forbidden before 1.29 for startupTaints and statusTaints; from 1.32 for ignoreTaints; from 1.34 for secretBindingName and cloudProfileName; from 1.35 for addons, enableAnonymousAuthentication, watchCacheSizes.default, kubeMaxPDVols and the secretName of a DNS provider.',
  exceptions:
    'An unchanged cloudProfileName that repeats cloudProfile.name; the secretBindingName of a self-hosted Shoot.',
  source: 'ValidateShootSpec',
  messages: {
    'V-SHOOT-53': 'is not supported from Kubernetes {minor} on: remove it',
    'V-SHOOT-53/replaced': 'is not supported from Kubernetes {minor} on: use {successor}',
    'V-SHOOT-53/early': 'needs Kubernetes {minor} or later: remove it or update Kubernetes',
  },
  check: ({ old, shoot }) => {
    const minor = parseKubernetesMinor(shoot.version);
    let findings = checkAutoscalerTaints(shoot, minor);
    if (minor >= 34) findings = findings.concat(checkFieldsRemovedIn134(old, shoot));
    if (minor >= 35) findings = findings.concat(checkFieldsRemovedIn135(shoot));
    return findings;
  },
};

/** Reports a field of the spec that is not supported from `minor` on. */
function removedField(field: string, minor: number, successor?: string): Finding {
  const path = fieldPath('spec', field);
  if (successor === undefined) return forbidden(path, undefined, { minor: `1.${minor}` });
  return forbidden(path, undefined, { minor: `1.${minor}`, problem: 'replaced', successor });
}

function checkAutoscalerTaints({ spec, pools }: ShootView, minor: number): Findings {
  const autoscaler = memberAt(spec, 'kubernetes', 'clusterAutoscaler');
  if (autoscaler === undefined || pools.length === 0) return [];

  const firstMinorByOption = { ignoreTaints: 14, startupTaints: 29, statusTaints: 29 };
  return collect(Object.entries(firstMinorByOption), ([option, firstMinor]) => {
    if (memberAt(autoscaler, option) === undefined) return [];
    // Gardener's errors repeat the name of the option, capitalized, at the end of the path.
    const capitalized = option.charAt(0).toUpperCase() + option.slice(1);
    const field = `kubernetes.clusterAutoscaler.${option}.${capitalized}`;

    if (minor < firstMinor) {
      const params = { problem: 'early', minor: `1.${firstMinor}` };
      return [forbidden(fieldPath('spec', field), undefined, params)];
    }
    if (option === 'ignoreTaints' && minor >= 32) return [removedField(field, 32, 'startupTaints')];
    return [];
  });
}

function checkFieldsRemovedIn134(old: ShootView | undefined, shoot: ShootView): Findings {
  const findings: Finding[] = [];
  if (stringAt(shoot.spec, 'cloudProfileName') !== '' && !isProfileNameDropped(old, shoot)) {
    findings.push(removedField('cloudProfileName', 34, 'spec.cloudProfile.name'));
  }

  const hasSecretBinding = stringAt(shoot.spec, 'secretBindingName') !== '';
  const isHostedWithWorkers = shoot.pools.length > 0 && !isSelfHosted(shoot);
  if (hasSecretBinding && isHostedWithWorkers) {
    findings.push(removedField('secretBindingName', 34, 'spec.credentialsBindingName'));
  }
  return findings;
}

/**
 * Whether Gardener drops `cloudProfileName` before it validates the Shoot. It does so if an update
 * leaves the field unchanged, `cloudProfile` names the same CloudProfile, and the Shoot is not
 * being deleted. Gardener: `SyncCloudProfileFields`.
 */
function isProfileNameDropped(
  old: ShootView | undefined,
  { spec, isInDeletion }: ShootView,
): boolean {
  if (isInDeletion) return false;
  const name = stringAt(spec, 'cloudProfileName');
  const kind = stringAt(spec, 'cloudProfile', 'kind') || 'CloudProfile';
  const namesSameProfile =
    kind === 'CloudProfile' && stringAt(spec, 'cloudProfile', 'name') === name;
  return namesSameProfile && stringAt(old?.spec, 'cloudProfileName') === name;
}

function checkFieldsRemovedIn135({ spec, pools }: ShootView): Findings {
  const findings: Finding[] = [];
  const reportIfSet = (field: readonly string[], successor?: string): void => {
    if (memberAt(spec, ...field) === undefined) return;
    findings.push(removedField(field.join('.'), 35, successor));
  };

  reportIfSet(
    ['kubernetes', 'kubeAPIServer', 'enableAnonymousAuthentication'],
    'structuredAuthentication',
  );
  reportIfSet(['kubernetes', 'kubeAPIServer', 'watchCacheSizes', 'default']);
  // In a Shoot without workers, `workerlessFields` refuses these sections in every minor.
  if (pools.length > 0) {
    reportIfSet(['addons']);
    reportIfSet(['kubernetes', 'kubeScheduler', 'kubeMaxPDVols']);
  }

  for (const [index, provider] of entriesOf(memberAt(spec, 'dns', 'providers')).entries()) {
    if (memberAt(provider, 'secretName') === undefined) continue;
    findings.push(removedField(`dns.providers[${index}].secretName`, 35, 'credentialsRef'));
  }
  return findings;
}

/** The generated tables that say in which minor a feature was added, removed or locked. */
const histories = { featureGates, admissionPlugins, apis };

/** A feature gate, admission plugin or API that a Shoot configures for one of its components. */
interface Feature {
  readonly table: keyof typeof histories;
  readonly name: string;
  readonly value: unknown;
  readonly path: FieldPath;
  /** The Kubernetes minor that the component runs. */
  readonly minor: number;
}

/**
 * A component does not start with a setting that its version lacks. Unknown names pass, as they may
 * come from a newer Gardener.
 */
export const featuresOfMinor: Rule<ShootState> = {
  id: 'V-SHOOT-54',
  sentence:
    'Feature gates, admission plugins and the APIs in runtimeConfig exist in the Kubernetes minor that runs them.',
  condition:
    'Forbidden before one was added and after it was removed, and for a feature gate that is locked to the other value.',
  exceptions: 'Unknown names and unknown minors.',
  source: 'ValidateFeatureGates, ValidateAdmissionPlugins, ValidateAPIGroupVersions',
  messages: {
    'V-SHOOT-54/early': '{name} needs Kubernetes {minor} or later: remove it or update Kubernetes',
    'V-SHOOT-54/removed': '{name} is not supported from Kubernetes {minor} on: remove it',
    'V-SHOOT-54/locked': '{name} is always {lockedTo} from Kubernetes {minor} on: remove it',
  },
  check: ({ shoot }) => checkFeatures(shoot, checkFeatureHistory),
};

function checkFeatureHistory(feature: Feature): Findings {
  const history = findHistory(feature);
  if (!history) return [];

  // The tables have 0 for a step that has not happened.
  const [, addedIn, removedIn, lockedIn = 0, lockedTo] = history;
  const { name, value, path, minor } = feature;
  if (minor < addedIn) {
    return [forbidden(path, value, { problem: 'early', name, minor: `1.${addedIn}` })];
  }
  if (removedIn > 0 && minor >= removedIn) {
    return [forbidden(path, value, { problem: 'removed', name, minor: `1.${removedIn}` })];
  }
  const isLocked = lockedIn > 0 && minor >= lockedIn;
  if (isLocked && value === !lockedTo) {
    return [forbidden(path, value, { problem: 'locked', name, minor: `1.${lockedIn}`, lockedTo })];
  }
  return [];
}

/**
 * In a manifest, an unknown name is probably a typo. Webhooks skip this rule, as the name may come
 * from a newer Gardener.
 */
export const knownFeatures: Rule<ShootState> = {
  id: 'V-SHOOT-63',
  sentence:
    'Feature gates, admission plugins and the APIs in runtimeConfig are spelled correctly, and no removed field is set.',
  condition:
    'Invalid for an unknown name, Forbidden for a removed field. Only judgeShoot checks this, and only when it refuses unknown fields.',
  exceptions: 'Unknown minors.',
  source: 'ValidateFeatureGates, ValidateAdmissionPlugins, ValidateAPIGroupVersions',
  messages: {
    'V-SHOOT-63':
      '"{name}" is not known in Kubernetes {minor}: check its spelling and letter case, or remove it',
    'V-SHOOT-63/replaced': 'is not supported from Kubernetes {minor} on: use {successor}',
  },
  check: ({ shoot }) => [...checkLegacyFields(shoot), ...checkFeatures(shoot, checkFeatureName)],
};

function checkFeatureName(feature: Feature): Findings {
  const { table, name, path, minor } = feature;
  if (findHistory(feature) || containsName(alwaysSupported[table], name)) return [];
  return [invalid(path, name, { name, minor: `1.${minor}` })];
}

/**
 * Fields that only older Gardener releases know. Those releases refuse a field too, from the minor
 * `removedIn` on.
 */
const legacyFields = [
  {
    component: 'kubeAPIServer',
    name: 'oidcConfig',
    removedIn: 32,
    successor: 'structuredAuthentication',
  },
  {
    component: 'kubeControllerManager',
    name: 'podEvictionTimeout',
    removedIn: 33,
    successor: "the API server's default toleration seconds",
  },
  {
    component: 'clusterAutoscaler',
    name: 'maxEmptyBulkDelete',
    removedIn: 33,
    successor: 'maxScaleDownParallelism',
  },
];

function checkLegacyFields(shoot: ShootView): Findings {
  const minor = parseKubernetesMinor(shoot.version);
  const componentFindings = collect(legacyFields, ({ component, name, removedIn, successor }) => {
    if (memberAt(shoot.spec, 'kubernetes', component, name) === undefined) return [];
    const field = `kubernetes.${component}.${name}`;
    return minor >= removedIn ? [removedField(field, removedIn, successor)] : [];
  });
  return [...componentFindings, ...checkKubelets(shoot, checkSystemReserved)];
}

function checkSystemReserved(kubelet: unknown, path: FieldPath, version: string): Findings {
  const isRemoved = parseKubernetesMinor(version) >= 31;
  if (!isRemoved || memberAt(kubelet, 'systemReserved') === undefined) return [];
  const params = { problem: 'replaced', minor: '1.31', successor: 'kubeReserved' };
  return [forbidden(path.child('systemReserved'), undefined, params)];
}

/** Applies a check to each feature of the Shoot's Kubernetes components, kubelets included. */
function checkFeatures(shoot: ShootView, check: (feature: Feature) => Findings): Findings {
  const checkComponent = (component: unknown, path: FieldPath, version: string): Findings =>
    collect(listFeatures(component, path, version), check);

  const names = ['kubeAPIServer', 'kubeControllerManager'];
  if (shoot.pools.length > 0) names.push('kubeScheduler', 'kubeProxy');
  const kubernetes = memberAt(shoot.spec, 'kubernetes');
  const componentFindings = collect(names, (name) => {
    const component = memberAt(kubernetes, name);
    if (component === undefined) return [];
    return checkComponent(component, fieldPath('spec', 'kubernetes', name), shoot.version);
  });
  return [...componentFindings, ...checkKubelets(shoot, checkComponent)];
}

/** Lists the features of one component. Lists none if the tables do not cover its minor. */
function listFeatures(component: unknown, componentPath: FieldPath, version: string): Feature[] {
  const minor = parseKubernetesMinor(version);
  const isKnownMinor = minor >= oldestMinor && minor <= newestMinor;
  if (!isKnownMinor) return [];

  const features: Feature[] = [];
  for (const [name, value] of Object.entries(membersOf(memberAt(component, 'featureGates')))) {
    const path = componentPath.child('featureGates', name);
    features.push({ table: 'featureGates', name, value, path, minor });
  }
  for (const [index, plugin] of entriesOf(memberAt(component, 'admissionPlugins')).entries()) {
    const name = stringAt(plugin, 'name');
    const path = componentPath.child('admissionPlugins').index(index).child('name');
    features.push({ table: 'admissionPlugins', name, value: name, path, minor });
  }
  for (const [name, value] of Object.entries(membersOf(memberAt(component, 'runtimeConfig')))) {
    const path = componentPath.child('runtimeConfig').key(name);
    features.push({ table: 'apis', name, value, path, minor });
  }
  return features;
}

const findHistory = ({ table, name }: Feature): History[number] | undefined =>
  histories[table].find(([names]) => containsName(names, name));

/**
 * Whether a list of names, separated by spaces, has this name. The search for a substring comes
 * first because it rules out most lists without splitting them.
 */
const containsName = (names: string, name: string): boolean =>
  names.includes(name) && names.split(' ').includes(name);
