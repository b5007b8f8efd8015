import type { Random } from '../harness/random.js';
import { isObject, objectAt, put, type Json } from '../validation/json.js';
import { operationText } from '../validation/operations.js';
import { withSettings } from '../validation/settings.js';
import { changed } from '../validation/shoot-changes.js';
import {
  cloudProfile,
  imageVersions,
  kubernetesVersions,
  namespacedProfile,
  type Format,
} from './profiles.js';
import {
  cri,
  kubeletSettings,
  poolsOf,
  stored,
  validManifest,
  validPool,
} from './stored-shoots.js';

/** See `go/gardener/validation/request.go`. */
export interface ShootRequest {
  readonly old?: Json;
  readonly shoot: Json;
  readonly cloudProfile: Json;
  readonly namespacedCloudProfile?: Json;
  readonly gate: boolean;
  readonly gkeFormula: boolean;
}

type Edit = (
  parts: { readonly shoot: Json; readonly spec: Json; readonly pool: Json },
  random: Random,
) => void;

const moveOn = (section: Json, versions: readonly string[], random: Random): void =>
  put(
    section,
    'version',
    versions[versions.indexOf(String(section['version'])) + random.pick([1, 1, 1, 2, -1])] ??
      section['version'],
  );

/** Changes that mostly get past the static rules, and so reach the CloudProfile. */
const edits: readonly Edit[] = [
  ({ spec }, random) => moveOn(objectAt(spec, 'kubernetes'), kubernetesVersions, random),
  ({ pool }, random) => moveOn(objectAt(pool, 'kubernetes'), kubernetesVersions, random),
  ({ pool }, random) => moveOn(objectAt(pool, 'machine', 'image'), imageVersions, random),
  ({ pool }, random) => moveOn(objectAt(pool, 'machine', 'image'), imageVersions, random),
  ({ pool }, random) =>
    put(
      objectAt(pool, 'machine'),
      ...random.pick([
        ['type', 'small'],
        ['architecture', 'arm64'],
      ] as [string, string][]),
    ),
  ({ pool }, random) => put(pool, 'cri', cri(random)),
  ({ pool }, random) =>
    put(pool, 'zones', random.pick([['z1', 'z2'], ['z2'], ['z1', 'z1'], ['z1', 'z3']])),
  ({ spec, pool }, random) =>
    put(
      objectAt(random.pick([spec, pool]), 'kubernetes'),
      'kubelet',
      random.pick([undefined, kubeletSettings(random)]),
    ),
  ({ shoot, spec }, random) =>
    put(objectAt(spec, 'provider'), 'workers', [
      ...poolsOf(shoot),
      validPool('new', objectAt(spec, 'kubernetes')['version'], random),
    ]),
  ({ shoot }, random) =>
    put(
      objectAt(shoot, 'metadata', 'annotations'),
      'gardener.cloud/operation',
      operationText(random),
    ),
];

function shorten(section: unknown, random: Random): void {
  if (!isObject(section) || typeof section['version'] !== 'string') return;
  const [major, minor = '0'] = section['version'].split('.');
  const odd = [
    '',
    `v${major}.${minor}`,
    `${major}.`,
    `${major}.x`,
    `${major}.99`,
    `${major}.${minor}.0.0`,
  ];
  put(
    section,
    'version',
    random.pick(
      random.chance(0.1) ? odd : [`${major}.${minor}`, `${major}.${minor}`, major, undefined],
    ),
  );
}

/** Leaves to the server what manifests often do. */
function leaveOut(shoot: Json, random: Random): void {
  if (random.chance(0.2)) shorten(objectAt(shoot, 'spec', 'kubernetes'), random);
  for (const pool of poolsOf(shoot)) {
    const machine = objectAt(pool, 'machine');
    if (random.chance(0.15)) shorten(pool['kubernetes'], random);
    if (random.chance(0.6)) put(machine, 'architecture', undefined);
    if (random.chance(0.2)) shorten(machine['image'], random);
    if (random.chance(0.01)) put(objectAt(machine, 'image'), 'name', random.pick(['', 'unheard']));
    if (random.chance(0.2)) put(machine, 'image', undefined);
  }
}

function edited(base: Json, random: Random): Json {
  let shoot = structuredClone(base);
  for (const edit of random.some(edits, 0.1)) {
    edit(
      {
        shoot,
        spec: objectAt(shoot, 'spec'),
        pool: poolsOf(shoot)[random.below(poolsOf(shoot).length)] ?? {},
      },
      random,
    );
  }
  if (random.chance(0.15)) shoot = changed(shoot, random);
  if (random.chance(0.15)) withSettings(shoot, random);
  leaveOut(shoot, random);
  return shoot;
}

/**
 * Points both Shoots to a NamespacedCloudProfile, only the new one, or neither. Returns whether the
 * new one has it.
 */
function chooseProfile(shoot: Json, old: Json | undefined, random: Random): boolean {
  const spec = objectAt(shoot, 'spec');
  const before = objectAt(old ?? {}, 'spec');
  put(spec, 'cloudProfileName', undefined);
  if (random.chance(0.15)) {
    for (const shootSpec of random.chance(0.8) ? [spec, before] : [spec]) {
      shootSpec['cloudProfile'] = { kind: 'NamespacedCloudProfile', name: 'project' };
    }
    return true;
  }
  spec['cloudProfile'] = { name: 'metal', ...random.maybe(0.7, 'kind', () => 'CloudProfile') };
  if (random.chance(0.04)) {
    for (const shootSpec of random.chance(0.8) ? [spec, before] : [spec]) {
      shootSpec['cloudProfileName'] = 'metal';
    }
    if (!old || random.chance(0.5)) put(spec, 'cloudProfile', undefined);
  }
  return false;
}

/** Two in three are updates, made from the manifest or from the stored object. */
export function askServer(random: Random): { readonly request: ShootRequest } {
  const format = random.pick<Format>(['plain', 'plain', 'one architecture', 'two architectures']);
  const manifest = validManifest(random);
  const isUpdate = random.chance(2 / 3);
  // Only a stored Shoot can show that its garden uses the formula.
  const gkeFormula =
    isUpdate &&
    poolsOf(manifest).length > 0 &&
    !objectAt(manifest, 'spec', 'kubernetes')['kubelet'] &&
    random.chance(0.1);
  const old = isUpdate ? stored(manifest, gkeFormula, random) : undefined;
  const shoot = edited(old && random.chance(0.3) ? old : manifest, random);
  const parent = cloudProfile(format, random);
  const own =
    chooseProfile(shoot, old, random) &&
    namespacedProfile(parent, objectAt(shoot, 'metadata')['namespace'], format, random);
  return {
    request: {
      shoot,
      ...(old && { old }),
      cloudProfile: parent,
      ...(own && { namespacedCloudProfile: own }),
      gate: random.chance(0.98),
      gkeFormula,
    },
  };
}
