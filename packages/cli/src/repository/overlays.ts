// Decides whether the settings of kustomize can change a Shoot or a profile. A kustomization has
// such settings, and so do the objects of Flux and Argo CD.
import { resolve } from 'node:path';
import { isRecord } from '@gardener-inplace/api/internal';
import type { FileObject } from '../files/file-object.js';
import { hasEffect } from '../files/unrendered.js';
import { identityOf, stringAt } from '../validation/identity.js';
import { mayHoldShoot } from './mentions.js';

/** Settings that are applied to some objects before they reach the cluster. */
export interface Overlay {
  /** In the form of a kustomization. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** The Shoots and profiles among those objects. */
  readonly shoots: readonly FileObject[];
  /** Those of the whole repository, which it may reach in ways that cannot be followed. */
  readonly allShoots: readonly FileObject[];
  /** The folder in which its patch files are. */
  readonly folder: string;
}

/** Whether a file that an overlay names may hold a Shoot or a profile, or a patch for one. */
type ProbeFile = (path: string) => Promise<boolean>;

/** These only add other kinds, change only workloads, or choose a version of a tool. */
const fieldsForOthers = [
  'configMapGenerator',
  'secretGenerator',
  'generatorOptions',
  'images',
  'replicas',
  'version',
  'kubeVersion',
  'apiVersions',
];

const patchFields = ['patches', 'patchesStrategicMerge', 'patchesJson6902', 'replacements'];

/** Returns the name of the first field that can change a Shoot or a profile. */
export async function findChangingField(
  overlay: Overlay,
  probeFile: ProbeFile,
): Promise<string | undefined> {
  for (const [name, value] of Object.entries(overlay.fields)) {
    if (!hasEffect(name, value) || fieldsForOthers.includes(name)) continue;
    if (!patchFields.includes(name)) {
      if (changesShoot(name, value, overlay)) return name;
      continue;
    }
    for (const patch of [value].flat()) {
      if (await patchesShoot(patch, overlay, probeFile)) return name;
    }
  }
  return undefined;
}

/** A field that is not known here changes all that it is applied to. */
function changesShoot(name: string, value: unknown, { shoots, allShoots }: Overlay): boolean {
  if (name === 'namespace' || name === 'targetNamespace') {
    const identities = shoots.map((shoot) => identityOf(shoot.value));
    return identities.some(({ kind, namespace }) => kind !== 'CloudProfile' && namespace !== value);
  }
  if (name === 'postBuild') return allShoots.some((shoot) => hasVariable(shoot.value));
  return shoots.length > 0 || mentionsShoot(value);
}

const hasVariable = (value: unknown): boolean => JSON.stringify(value).includes('${');

/** Searches a value and the YAML in its strings. */
const mentionsShoot = (value: unknown): boolean =>
  mayHoldShoot(JSON.stringify(value ?? '').replaceAll(/\\[nt]/g, ' '));

/**
 * A patch that names the kind counts even without a Shoot in sight, because its objects may come
 * from another repository. One without a target names its object in its own text.
 */
async function patchesShoot(
  patch: unknown,
  { shoots, allShoots, folder }: Overlay,
  probeFile: ProbeFile,
): Promise<boolean> {
  const file = typeof patch === 'string' ? patch : stringAt(patch, 'path');
  if (file !== '' && (await probeFile(resolve(folder, file)))) return true;
  if (mentionsShoot(patch)) return true;
  return listTargets(patch)
    .filter(selectsAnyKind)
    .some((target) => {
      const name = stringAt(target, 'name');
      if (!/^[\w-]+$/.test(name)) return shoots.length > 0;
      return allShoots.some(({ value }) => identityOf(value).name === name);
    });
}

function listTargets(patch: unknown): readonly unknown[] {
  if (!isRecord(patch)) return [];
  const { target, targets } = patch;
  if (!Array.isArray(targets)) return target === undefined ? [] : [target];
  return targets.map((each: unknown) => (isRecord(each) ? each['select'] : undefined));
}

/** kustomize reads the kind, the group and the name of a target as regular expressions. */
function selectsAnyKind(target: unknown): boolean {
  const group = stringAt(target, 'group');
  const isOtherGroup = /^[\w.-]+$/.test(group) && group !== 'core.gardener.cloud';
  return !isOtherGroup && !/^\w+$/.test(stringAt(target, 'kind'));
}
