import {
  admissionPlugins,
  alwaysSupported,
  apis,
  featureGates,
  newestMinor,
  oldestMinor,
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
import { collect, inKubelets, stringAt, type Findings } from '../field-checks.js';

/**
 * The server drops a cloudProfileName that an update keeps and that only repeats `cloudProfile`.
 */
const dropsProfileName = (
  old: ShootView | undefined,
  { spec, isInDeletion }: ShootView,
): boolean => {
  const name = stringAt(spec, 'cloudProfileName');
  const repeats =
    stringAt(spec, 'cloudProfile', 'name') === name &&
    ['', 'CloudProfile'].includes(stringAt(spec, 'cloudProfile', 'kind'));
  return repeats && !isInDeletion && stringAt(old?.spec, 'cloudProfileName') === name;
};

const gone = (field: string, minor: number, successor?: string): Finding =>
  forbidden(fieldPath('spec', field), undefined, {
    minor: `1.${minor}`,
    ...(successor && { problem: 'replaced', successor }),
  });

const goneIn134 = (old: ShootView | undefined, shoot: ShootView): Findings => [
  ...(stringAt(shoot.spec, 'cloudProfileName') === '' || dropsProfileName(old, shoot)
    ? []
    : [gone('cloudProfileName', 34, 'spec.cloudProfile.name')]),
  ...(stringAt(shoot.spec, 'secretBindingName') === '' ||
  shoot.pools.length === 0 ||
  isSelfHosted(shoot)
    ? []
    : [gone('secretBindingName', 34, 'spec.credentialsBindingName')]),
];

const goneIn135 = ({ spec, pools }: ShootView): Findings => {
  const ifSet = (names: readonly string[], successor?: string): Findings =>
    memberAt(spec, ...names) === undefined ? [] : [gone(names.join('.'), 35, successor)];
  return [
    ...ifSet(
      ['kubernetes', 'kubeAPIServer', 'enableAnonymousAuthentication'],
      'structuredAuthentication',
    ),
    ...ifSet(['kubernetes', 'kubeAPIServer', 'watchCacheSizes', 'default']),
    ...(pools.length === 0
      ? []
      : [...ifSet(['addons']), ...ifSet(['kubernetes', 'kubeScheduler', 'kubeMaxPDVols'])]),
    ...collect(entriesOf(memberAt(spec, 'dns', 'providers')), (provider, index) =>
      memberAt(provider, 'secretName') === undefined
        ? []
        : [gone(`dns.providers[${index}].secretName`, 35, 'credentialsRef')],
    ),
  ];
};

/** Gardener's errors repeat the name of these options, capitalized, at the end of the path. */
const autoscalerTaints = ({ spec, pools }: ShootView, minor: number): Findings => {
  const autoscaler = memberAt(spec, 'kubernetes', 'clusterAutoscaler');
  if (autoscaler === undefined || pools.length === 0) return [];
  return collect(
    Object.entries({ ignoreTaints: 14, startupTaints: 29, statusTaints: 29 }),
    ([option, added]) => {
      if (memberAt(autoscaler, option) === undefined) return [];
      const field = `kubernetes.clusterAutoscaler.${option}.${option.charAt(0).toUpperCase()}${option.slice(1)}`;
      if (minor < added) {
        return [
          forbidden(fieldPath('spec', field), undefined, { problem: 'early', minor: `1.${added}` }),
        ];
      }
      return option === 'ignoreTaints' && minor >= 32 ? [gone(field, 32, 'startupTaints')] : [];
    },
  );
};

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
    return [
      ...autoscalerTaints(shoot, minor),
      ...(minor >= 34 ? goneIn134(old, shoot) : []),
      ...(minor >= 35 ? goneIn135(shoot) : []),
    ];
  },
};

const histories = { featureGates, admissionPlugins, apis };

/**
 * A feature gate, admission plugin or API that a Shoot names, and the minor of the component that
 * gets it.
 */
interface Feature {
  readonly table: keyof typeof histories;
  readonly name: string;
  readonly value: unknown;
  readonly path: FieldPath;
  readonly minor: number;
}

/** Checks the features of every component whose minor the table knows. */
function inFeatures(shoot: ShootView, check: (feature: Feature) => Findings): Findings {
  const inComponent = (component: unknown, path: FieldPath, version: string): Findings => {
    const minor = parseKubernetesMinor(version);
    if (!(minor >= oldestMinor && minor <= newestMinor)) return [];
    const entries = (field: string) => Object.entries(membersOf(memberAt(component, field)));
    const plugins = path.child('admissionPlugins');
    return [
      ...collect(entries('featureGates'), ([name, value]) =>
        check({
          table: 'featureGates',
          name,
          value,
          path: path.child('featureGates', name),
          minor,
        }),
      ),
      ...collect(entriesOf(memberAt(component, 'admissionPlugins')), (plugin, index) => {
        const name = stringAt(plugin, 'name');
        return check({
          table: 'admissionPlugins',
          name,
          value: name,
          path: plugins.index(index).child('name'),
          minor,
        });
      }),
      ...collect(entries('runtimeConfig'), ([name, value]) =>
        check({ table: 'apis', name, value, path: path.child('runtimeConfig').key(name), minor }),
      ),
    ];
  };
  const kubernetes = memberAt(shoot.spec, 'kubernetes');
  const components = [
    'kubeAPIServer',
    'kubeControllerManager',
    ...(shoot.pools.length > 0 ? ['kubeScheduler', 'kubeProxy'] : []),
  ];
  const ofComponents = collect(components, (name) => {
    const component = memberAt(kubernetes, name);
    return component === undefined
      ? []
      : inComponent(component, fieldPath('spec', 'kubernetes', name), shoot.version);
  });
  return [...ofComponents, ...inKubelets(shoot, inComponent)];
}

const lists = (names: string, name: string): boolean =>
  names.includes(name) && names.split(' ').includes(name);
const historyOf = ({ table, name }: Feature) =>
  histories[table].find(([names]) => lists(names, name));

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
  check: ({ shoot }) =>
    inFeatures(shoot, (feature) => {
      const { name, value, path, minor } = feature;
      const [, added = 0, removed = 0, locked = 0, lockedTo] = historyOf(feature) ?? [];
      if (minor < added) {
        return [forbidden(path, value, { problem: 'early', name, minor: `1.${added}` })];
      }
      if (removed > 0 && minor >= removed) {
        return [forbidden(path, value, { problem: 'removed', name, minor: `1.${removed}` })];
      }
      return locked > 0 && minor >= locked && value === !lockedTo
        ? [forbidden(path, value, { problem: 'locked', name, minor: `1.${locked}`, lockedTo })]
        : [];
    }),
};

/**
 * Fields that only older Gardener releases know, each with the minor from which those refuse it
 * too.
 */
const removedFields = [
  ['kubeAPIServer', 'oidcConfig', 32, 'structuredAuthentication'],
  [
    'kubeControllerManager',
    'podEvictionTimeout',
    33,
    "the API server's default toleration seconds",
  ],
  ['clusterAutoscaler', 'maxEmptyBulkDelete', 33, 'maxScaleDownParallelism'],
] as const;

const removedSettings = (shoot: ShootView): Findings => [
  ...collect(removedFields, ([component, name, minor, successor]) =>
    parseKubernetesMinor(shoot.version) >= minor &&
    memberAt(shoot.spec, 'kubernetes', component, name) !== undefined
      ? [gone(`kubernetes.${component}.${name}`, minor, successor)]
      : [],
  ),
  ...inKubelets(shoot, (kubelet, path, version) =>
    parseKubernetesMinor(version) >= 31 && memberAt(kubelet, 'systemReserved') !== undefined
      ? [
          forbidden(path.child('systemReserved'), undefined, {
            problem: 'replaced',
            minor: '1.31',
            successor: 'kubeReserved',
          }),
        ]
      : [],
  ),
];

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
  check: ({ shoot }) => [
    ...removedSettings(shoot),
    ...inFeatures(shoot, (feature) => {
      const { table, name, path, minor } = feature;
      return historyOf(feature) || lists(alwaysSupported[table], name)
        ? []
        : [invalid(path, name, { name, minor: `1.${minor}` })];
    }),
  ],
};
