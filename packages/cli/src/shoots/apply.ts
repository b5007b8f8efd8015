// Computes the Shoot that `kubectl apply` makes of a stored Shoot and a manifest.
import type { Shoot } from '@gardener-inplace/api';
import { isRecord, parseJson, sameContent } from '@gardener-inplace/api/internal';
import { checkStructure } from '@gardener-inplace/validation';
import { stringAt } from '../validation/identity.js';
import { mergeShoot } from './three-way-merge.js';

const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration';

/**
 * Returns the Shoot that `kubectl apply` asks the server to store. It keeps the fields that neither
 * the manifest nor the last applied configuration names.
 *
 * @returns Undefined if the stored Shoot has no last applied configuration, because nothing then
 *   shows which fields came from a manifest.
 */
export function applyManifest(stored: Shoot, manifest: Shoot): Shoot | undefined {
  const lastApplied = parseJson(lastAppliedText(stored));
  if (!isRecord(lastApplied)) return undefined;

  const { [lastAppliedKey]: _copied, ...annotations } = manifest.metadata?.annotations ?? {};
  const metadata = { namespace: stored.metadata?.namespace, ...manifest.metadata, annotations };
  const configuration = { ...manifest, metadata };
  // An unchanged configuration keeps its exact text. Gardener skips some checks if a request
  // changes nothing, not even this annotation.
  const configurationText = sameContent(configuration, lastApplied)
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
  return mergeShoot({ stored, lastApplied, desired }) as Shoot;
}

/** Returns the Shoot to judge if both the old Shoot and the manifest come from files. */
export function shootAfterApply(old: unknown, manifest: unknown): unknown {
  if (lastAppliedText(old) === '') return manifest;
  // An edited copy of the stored Shoot is complete, so a missing field was removed on purpose.
  const isEditedCopy = lastAppliedText(manifest) !== '';
  if (isEditedCopy) return manifest;
  if (!isWellFormed(old) || !isWellFormed(manifest)) return manifest;

  const applied = applyManifest(old, manifest);
  return applied === undefined ? manifest : withManifestPoolsFirst(applied, manifest);
}

const lastAppliedText = (shoot: unknown): string =>
  stringAt(shoot, 'metadata', 'annotations', lastAppliedKey);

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
