// Computes what `kubectl apply` makes of a stored Shoot or profile, and a manifest.
import { type ObjectMeta, type Shoot, toPlain } from '@gardener-inplace/api';
import { isRecord, parseJson, sameContent } from '@gardener-inplace/api/internal';
import { checkStructure } from '@gardener-inplace/validation';
import { stringAt } from '../validation/identity.js';
import { mergeObject } from './three-way-merge.js';

const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration';

/** The fields that a merge treats specially. */
export interface Applicable {
  readonly metadata?: ObjectMeta;
  readonly status?: unknown;
}

/**
 * Returns the object that `kubectl apply` asks the server to store. It keeps the fields that
 * neither the manifest nor the last applied configuration names.
 *
 * @param lastApplied The previous manifest. Default: the one in the stored object's annotation.
 * @returns Undefined if the stored object has no last applied configuration, because nothing then
 *   shows which fields came from a manifest.
 */
export function applyManifest<T extends Applicable>(
  stored: T,
  manifest: T,
  lastApplied: unknown = parseJson(lastAppliedText(stored)),
): T | undefined {
  if (!isRecord(lastApplied)) return undefined;

  const { [lastAppliedKey]: _copied, ...annotations } = manifest.metadata?.annotations ?? {};
  const metadata = { namespace: stored.metadata?.namespace, ...manifest.metadata, annotations };
  const configuration = { ...manifest, metadata };
  // An unchanged configuration keeps its exact text. Gardener skips some checks if a request
  // changes nothing, not even this annotation.
  const configurationText = sameContent(configuration, parseJson(lastAppliedText(stored)))
    ? lastAppliedText(stored)
    : JSON.stringify(configuration);

  const { uid, resourceVersion } = stored.metadata ?? {};
  const desired = {
    ...manifest,
    metadata: {
      ...metadata,
      uid,
      resourceVersion,
      annotations: { ...annotations, [lastAppliedKey]: configurationText },
    },
    status: stored.status,
  };
  return mergeObject({ stored, lastApplied, desired }) as T;
}

/** Returns the Shoot to judge if both the old Shoot and the manifest come from files. */
export function shootAfterApply(old: unknown, manifest: unknown): unknown {
  if (!needsMerge(old, manifest)) return manifest;
  if (!isWellFormed(old) || !isWellFormed(manifest)) return manifest;

  const applied = applyManifest(old, manifest);
  return applied === undefined ? manifest : withManifestPoolsFirst(applied, manifest);
}

/**
 * Returns the Shoot to judge if the stored one is known. A field that neither manifest names keeps
 * its stored value.
 */
export function shootAfterChange(
  stored: Shoot,
  previous: Shoot | undefined,
  manifest: Shoot,
): Shoot {
  // A manifest may be an export, whose copies of what the server sets have no effect.
  const lastApplied = previous && {
    ...previous,
    status: undefined,
    metadata: withOwnMetadata(previous),
  };
  const desired = { ...manifest, metadata: withOwnMetadata(manifest) };
  const applied = applyManifest(stored, desired, lastApplied) ?? applyManifest(stored, desired, {});
  return withManifestPoolsFirst(applied ?? manifest, manifest);
}

function withOwnMetadata({ metadata }: Shoot): ObjectMeta {
  const { name, namespace, labels, annotations } = metadata ?? {};
  return toPlain<ObjectMeta>({ name, namespace, labels, annotations } as ObjectMeta);
}

/** Does the same as `shootAfterApply` for a profile. */
export const profileAfterApply = <T extends Applicable>(old: T, manifest: T): T =>
  (needsMerge(old, manifest) ? applyManifest(old, manifest) : undefined) ?? manifest;

/** Whether a file is a manifest that `kubectl apply` would merge into the stored object `old`. */
function needsMerge(old: unknown, manifest: unknown): boolean {
  // An edited copy of the stored object is complete, so a missing field was removed on purpose.
  const isEditedCopy = lastAppliedText(manifest) !== '';
  return lastAppliedText(old) !== '' && !isEditedCopy;
}

const lastAppliedText = (object: unknown): string =>
  stringAt(object, 'metadata', 'annotations', lastAppliedKey);

const isWellFormed = (shoot: unknown): shoot is Shoot =>
  checkStructure('Shoot', shoot, { unknownFields: 'ignore' }).length === 0;

/**
 * Moves the pools of the manifest to the front. An error names a pool by its index, which must lead
 * to the right line of the manifest.
 */
function withManifestPoolsFirst(applied: Shoot, manifest: Shoot): Shoot {
  const { provider } = applied.spec;
  if (provider?.workers === undefined) return applied;

  const names = new Set(manifest.spec?.provider?.workers?.map(({ name }) => name));
  const workers = [
    ...provider.workers.filter(({ name }) => names.has(name)),
    ...provider.workers.filter(({ name }) => !names.has(name)),
  ];
  return { ...applied, spec: { ...applied.spec, provider: { ...provider, workers } } };
}
