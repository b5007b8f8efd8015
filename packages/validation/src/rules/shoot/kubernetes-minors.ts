import { fieldPath, type FieldPath } from '../../field-path.js';
import { forbidden, type Finding, type Rule } from '../../rule.js';
import { admissionPlugins, apis, featureGates, newestMinor, oldestMinor, type History } from '../../shoot/feature-history.generated.js';
import { collect, stringAt, type Findings } from '../../shoot/findings.js';
import { inKubelets } from '../../shoot/kubelets.js';
import { minorOf } from '../../shoot/kubernetes-minor.js';
import { isSelfHosted } from '../../shoot/self-hosted.js';
import type { ShootState, ShootUpdate } from '../../shoot/shoot-context.js';
import type { ShootView } from '../../shoot/shoot-view.js';
import { entriesOf, memberAt, membersOf } from '../../unknown-value.js';

/** The server drops a cloudProfileName that an update keeps and that only repeats `cloudProfile`. */
const dropsProfileName = (old: ShootView | undefined, { spec, isInDeletion }: ShootView): boolean => {
  const name = stringAt(spec, 'cloudProfileName');
  const repeats = stringAt(spec, 'cloudProfile', 'name') === name && ['', 'CloudProfile'].includes(stringAt(spec, 'cloudProfile', 'kind'));
  return repeats && !isInDeletion && stringAt(old?.spec, 'cloudProfileName') === name;
};

const gone = (field: string, minor: number, successor?: string): Finding =>
  forbidden(fieldPath('spec', field), undefined, { minor: `1.${minor}`, ...(successor && { problem: 'replaced', successor }) });

const goneIn134 = (old: ShootView | undefined, shoot: ShootView): Findings => [
  ...(stringAt(shoot.spec, 'cloudProfileName') === '' || dropsProfileName(old, shoot)
    ? []
    : [gone('cloudProfileName', 34, 'spec.cloudProfile.name')]),
  ...(stringAt(shoot.spec, 'secretBindingName') === '' || shoot.pools.length === 0 || isSelfHosted(shoot)
    ? []
    : [gone('secretBindingName', 34, 'spec.credentialsBindingName')]),
];

const goneIn135 = ({ spec, pools }: ShootView): Findings => {
  const ifSet = (names: readonly string[], successor?: string): Findings =>
    memberAt(spec, ...names) === undefined ? [] : [gone(names.join('.'), 35, successor)];
  return [
    ...ifSet(['kubernetes', 'kubeAPIServer', 'enableAnonymousAuthentication'], 'structuredAuthentication'),
    ...ifSet(['kubernetes', 'kubeAPIServer', 'watchCacheSizes', 'default']),
    ...(pools.length === 0 ? [] : [...ifSet(['addons']), ...ifSet(['kubernetes', 'kubeScheduler', 'kubeMaxPDVols'])]),
    ...collect(entriesOf(memberAt(spec, 'dns', 'providers')), (provider, index) =>
      memberAt(provider, 'secretName') === undefined ? [] : [gone(`dns.providers[${index}].secretName`, 35, 'credentialsRef')],
    ),
  ];
};

/** Gardener's errors repeat the name of these options, capitalized, at the end of the path. */
const autoscalerTaints = ({ spec, pools }: ShootView, minor: number): Findings => {
  const autoscaler = memberAt(spec, 'kubernetes', 'clusterAutoscaler');
  if (autoscaler === undefined || pools.length === 0) return [];
  return collect(Object.entries({ ignoreTaints: 14, startupTaints: 29, statusTaints: 29 }), ([option, added]) => {
    if (memberAt(autoscaler, option) === undefined) return [];
    const field = `kubernetes.clusterAutoscaler.${option}.${option.charAt(0).toUpperCase()}${option.slice(1)}`;
    if (minor < added) return [forbidden(fieldPath('spec', field), undefined, { problem: 'early', minor: `1.${added}` })];
    return option === 'ignoreTaints' && minor >= 32 ? [gone(field, 32, 'startupTaints')] : [];
  });
};

/** Gardener retires a field together with a Kubernetes minor, so an update can be refused for a field that it does not touch. */
export const fieldsOfMinor: Rule<ShootState & Partial<ShootUpdate>> = {
  id: 'V-SHOOT-53',
  sentence: 'A Shoot sets only fields that its Kubernetes minor supports.',
  condition:
    'Forbidden before 1.29 for startupTaints and statusTaints; from 1.32 for ignoreTaints; from 1.34 for secretBindingName and cloudProfileName; from 1.35 for addons, enableAnonymousAuthentication, watchCacheSizes.default, kubeMaxPDVols and the secretName of a DNS provider.',
  exceptions: 'An unchanged cloudProfileName that repeats cloudProfile.name; the secretBindingName of a self-hosted Shoot.',
  source: 'ValidateShootSpec',
  messages: {
    'V-SHOOT-53': 'is not supported from Kubernetes {minor} on: remove it',
    'V-SHOOT-53/replaced': 'is not supported from Kubernetes {minor} on: use {successor}',
    'V-SHOOT-53/early': 'needs Kubernetes {minor} or later: remove it or update Kubernetes',
  },
  check: ({ old, shoot }) => {
    const minor = minorOf(shoot.version);
    return [...autoscalerTaints(shoot, minor), ...(minor >= 34 ? goneIn134(old, shoot) : []), ...(minor >= 35 ? goneIn135(shoot) : [])];
  },
};

const historyFindings = (history: History, name: string, value: unknown, path: FieldPath, version: string): Findings => {
  const minor = minorOf(version);
  if (!(minor >= oldestMinor && minor <= newestMinor)) return [];
  const [, added = 0, removed = 0, locked = 0, lockedTo] =
    history.find(([names]) => names.includes(name) && names.split(' ').includes(name)) ?? [];
  if (minor < added) return [forbidden(path, value, { problem: 'early', name, minor: `1.${added}` })];
  if (removed > 0 && minor >= removed) return [forbidden(path, value, { problem: 'removed', name, minor: `1.${removed}` })];
  return locked > 0 && minor >= locked && value === !lockedTo
    ? [forbidden(path, value, { problem: 'locked', name, minor: `1.${locked}`, lockedTo })]
    : [];
};

const gateFindings = (component: unknown, path: FieldPath, version: string): Findings =>
  collect(Object.entries(membersOf(memberAt(component, 'featureGates'))), ([name, value]) =>
    historyFindings(featureGates, name, value, path.child('featureGates', name), version),
  );

const apiServerFindings = (server: unknown, path: FieldPath, version: string): Findings => [
  ...gateFindings(server, path, version),
  ...collect(entriesOf(memberAt(server, 'admissionPlugins')), (plugin, index) =>
    historyFindings(
      admissionPlugins,
      stringAt(plugin, 'name'),
      undefined,
      path.child('admissionPlugins').index(index).child('name'),
      version,
    ),
  ),
  ...collect(Object.entries(membersOf(memberAt(server, 'runtimeConfig'))), ([name, value]) =>
    historyFindings(apis, name, value, path.child('runtimeConfig').key(name), version),
  ),
];

/** Names and minors that the table does not know pass, so that a Shoot of a newer Gardener is never blocked. */
export const featuresOfMinor: Rule<ShootState> = {
  id: 'V-SHOOT-54',
  sentence: 'Feature gates, admission plugins and the APIs in runtimeConfig exist in the Kubernetes minor that runs them.',
  condition: 'Forbidden before one was added and after it was removed, and for a feature gate that is locked to the other value.',
  exceptions: 'Unknown names and unknown minors.',
  source: 'ValidateFeatureGates, ValidateAdmissionPlugins, ValidateAPIGroupVersions',
  messages: {
    'V-SHOOT-54/early': '{name} needs Kubernetes {minor} or later: remove it or update Kubernetes',
    'V-SHOOT-54/removed': '{name} is not supported from Kubernetes {minor} on: remove it',
    'V-SHOOT-54/locked': '{name} is always {lockedTo} from Kubernetes {minor} on: remove it',
  },
  check: ({ shoot }) => {
    const kubernetes = memberAt(shoot.spec, 'kubernetes');
    const components = ['kubeAPIServer', 'kubeControllerManager', ...(shoot.pools.length > 0 ? ['kubeScheduler', 'kubeProxy'] : [])];
    const ofComponents = collect(components, (name) => {
      const [component, check] = [memberAt(kubernetes, name), name === 'kubeAPIServer' ? apiServerFindings : gateFindings];
      return component === undefined ? [] : check(component, fieldPath('spec', 'kubernetes', name), shoot.version);
    });
    return [...ofComponents, ...inKubelets(shoot, gateFindings)];
  },
};
