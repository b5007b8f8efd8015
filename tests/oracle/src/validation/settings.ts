import type { Random } from '../harness/random.js';
import type { FeatureHistory } from './feature-history.js';
import { listAt, objectAt, put, type Json } from './json.js';
import {
  controlPlanes,
  defaultedValues,
  kubeletValues,
  poolValues,
  specValues,
  type Values,
} from './setting-values.js';

type Tables = FeatureHistory['tables'];
type Setting = (spec: Json, random: Random) => void;

const poolsOf = (spec: Json): Json[] => listAt(objectAt(spec, 'provider'), 'workers');
const anyPool = (spec: Json, random: Random): Json =>
  poolsOf(spec).length > 0 ? random.pick(poolsOf(spec)) : {};
const anyKubelet = (spec: Json, random: Random): Json =>
  objectAt(random.chance(0.5) ? spec : anyPool(spec, random), 'kubernetes', 'kubelet');

const set = (parent: Json, path: string, value: unknown): void => {
  const names = path.split('.');
  put(objectAt(parent, ...names.slice(0, -1)), names.at(-1) ?? '', structuredClone(value));
};

const setOne = (parent: Json, values: Values, random: Random): void => {
  const [path, choices] = random.pick(Object.entries(values));
  set(parent, path, random.pick(choices));
};

const ofPool: Setting = (spec, random) => setOne(anyPool(spec, random), poolValues, random);
const ofSpec: Setting = (spec, random) => setOne(spec, specValues, random);

const ofKubelet: Setting = (spec, random) => {
  const kubelet = anyKubelet(spec, random);
  for (const [path, choices] of random.some(Object.entries(random.pick(kubeletValues)), 0.6)) {
    set(kubelet, path, random.pick(choices));
  }
};

/**
 * Names come from Gardener's own tables, so a name that our generated table lacks shows as a
 * difference.
 */
const setFeature = (spec: Json, random: Random, tables: Tables): void => {
  const table = random.pick([
    'featureGates',
    'featureGates',
    'featureGates',
    'admissionPlugins',
    'apis',
  ] as const);
  const name = random.chance(0.02) ? 'Unheard' : random.pick(tables[table]).name;
  if (table === 'admissionPlugins') {
    set(spec, 'kubernetes.kubeAPIServer.admissionPlugins', [{ name }]);
  } else if (table === 'apis') {
    set(spec, 'kubernetes.kubeAPIServer.runtimeConfig', { [name]: true });
  } else {
    const component = random.pick([
      'kubeAPIServer',
      'kubeControllerManager',
      'kubeScheduler',
      'kubeProxy',
    ]);
    set(
      random.chance(0.5) ? anyKubelet(spec, random) : objectAt(spec, 'kubernetes', component),
      `featureGates.${name}`,
      random.chance(0.5),
    );
  }
};

/**
 * Sets a few of the many fields that most Shoots leave out, to good or bad values. Changes and
 * returns the Shoot.
 */
export function withSettings(shoot: Json, random: Random, tables?: Tables): Json {
  const spec = objectAt(shoot, 'spec');
  for (const setting of random.some([ofPool, ofPool, ofKubelet, ofSpec], 0.25)) {
    setting(spec, random);
  }
  if (tables && random.chance(0.25)) setFeature(spec, random, tables);
  if (random.chance(0.01)) set(anyPool(spec, random), 'controlPlane', random.pick(controlPlanes));
  for (const pool of poolsOf(spec)) {
    if (pool['controlPlane'] && random.chance(0.2)) {
      set(pool, 'controlPlane', random.pick(controlPlanes));
    }
  }
  return shoot;
}

/**
 * Sets fields that the server fills in, in all of these Shoots and nearly always to the same value.
 */
export function setDefaulted(shoots: readonly Json[], random: Random): void {
  for (const [path, choices] of random.some(Object.entries(defaultedValues), 0.15)) {
    const usual = random.pick(choices);
    for (const shoot of shoots) {
      set(objectAt(shoot, 'spec'), path, random.chance(0.9) ? usual : random.pick(choices));
    }
  }
}

/**
 * Makes one Shoot in eight self-hosted, mostly in the way that Gardener requires. Changes and
 * returns the Shoot.
 */
export function sometimesSelfHosted(shoot: Json, random: Random): Json {
  if (!random.chance(1 / 8)) return shoot;
  const spec = objectAt(shoot, 'spec');
  const isUnmanaged = random.chance(0.5);
  if (isUnmanaged) put(spec, 'credentialsBindingName', undefined);
  if (random.chance(0.9)) set(shoot, 'metadata.namespace', 'garden');
  if (random.chance(0.05)) spec['seedName'] = 'seed';
  if (random.chance(0.1)) {
    set(spec, 'controlPlane.highAvailability.failureTolerance.type', random.pick(['node', 'zone']));
  }
  for (const pool of poolsOf(spec)) {
    Object.assign(pool, { minimum: 1, systemComponents: { allow: random.chance(0.9) } });
    if (isUnmanaged && random.chance(0.9)) {
      Object.assign(pool, { updateStrategy: 'AutoInPlaceUpdate', maxSurge: 0, maxUnavailable: 1 });
    }
  }
  Object.assign(anyPool(spec, random), {
    controlPlane: random.pick(controlPlanes),
    maximum: random.chance(0.9) ? 1 : 3,
  });
  return shoot;
}
