// What `kubectl apply` makes of a stored Shoot and a manifest. kubectl: `Patcher.patchSimple`;
// apimachinery: `CreateThreeWayMergePatch`.
import { isDeepStrictEqual } from 'node:util';
import { isRecord, type Shoot } from '@gardener-inplace/api';
import { check } from '@gardener-inplace/api/check';
import { own, parseJson, sameContent } from '@gardener-inplace/api/helpers';
import { checkStructure } from '@gardener-inplace/validation';
import { stringAt } from '../validation/identity.js';

const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration';

/** One field in the stored Shoot, in the last applied configuration and in the manifest. */
interface Sides {
  readonly stored: unknown;
  readonly last: unknown;
  readonly wanted: unknown;
}

const memberOf = (value: unknown, name: string): unknown =>
  isRecord(value) ? own(value, name) : undefined;
const memberNamesOf = (value: unknown): readonly string[] =>
  isRecord(value) ? Object.keys(value) : [];
const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const mapSides = ({ stored, last, wanted }: Sides, pick: (side: unknown) => unknown): Sides => ({
  stored: pick(stored),
  last: pick(last),
  wanted: pick(wanted),
});

type KeyOf = (item: unknown) => unknown;

/**
 * The lists with `patchStrategy: merge`, and what identifies an item. Every other list is replaced
 * as a whole.
 */
const mergedLists: Readonly<Record<string, KeyOf>> = {
  '.metadata.finalizers': (item) => item,
  '.metadata.ownerReferences': (item) => memberOf(item, 'uid'),
  '.spec.tolerations': (item) => memberOf(item, 'key'),
  '.spec.kubernetes.kubeAPIServer.admissionPlugins': (item) => memberOf(item, 'name'),
  '.spec.provider.workers': (item) => memberOf(item, 'name'),
};

const itemSides = (lists: Sides, wanted: unknown, keyOf: KeyOf): Sides => ({
  ...mapSides(lists, (list) => itemsOf(list).find((item) => keyOf(item) === keyOf(wanted))),
  wanted,
});

/** The merged value of a field; undefined if it is removed. */
function merge(sides: Sides, path: string, lists: typeof mergedLists): unknown {
  const { stored, last, wanted } = sides;
  if (wanted === undefined) return last === undefined ? stored : undefined;
  if (wanted === null) return undefined;
  const keyOf = own(lists, path);
  if (keyOf !== undefined && Array.isArray(wanted)) {
    return mergeItems(sides, keyOf, (item) => merge(item, path, lists));
  }
  if (!isRecord(wanted)) return wanted;
  const members = [...new Set([...memberNamesOf(stored), ...memberNamesOf(wanted)])].map((name) => {
    const member = mapSides(sides, (side) => memberOf(side, name));
    return [name, merge(member, `${path}.${name}`, lists)] as const;
  });
  return Object.fromEntries(members.filter(([, value]) => value !== undefined));
}

/**
 * The manifest's items in its order. An item that others added stays ahead of those that it was
 * ahead of.
 */
function mergeItems(
  sides: Sides,
  keyOf: KeyOf,
  mergeItem: (item: Sides) => unknown,
): readonly unknown[] {
  const stored = itemsOf(sides.stored);
  const named = new Set([...itemsOf(sides.last), ...itemsOf(sides.wanted)].map(keyOf));
  let others = stored.filter((item) => !named.has(keyOf(item)));
  const merged: unknown[] = [];
  for (const wanted of itemsOf(sides.wanted)) {
    const item = itemSides(sides, wanted, keyOf);
    const ahead = others.filter((other) => stored.indexOf(other) < stored.indexOf(item.stored));
    others = others.slice(ahead.length);
    merged.push(...ahead, mergeItem(item));
  }
  return [...merged, ...others];
}

/** The fields whose content belongs to an extension or an admission plugin. */
const withoutSchema = /\.((provider|infrastructure|controlPlane)Config|admissionPlugins\.config)$/;

const isNested = (value: unknown): boolean => typeof value === 'object' && value !== null;

/**
 * Whether an object or a list differs inside a field without a schema. kubectl then sends a JSON
 * merge patch, which replaces all lists.
 */
function needsMissingSchema(sides: Sides, path: string): boolean {
  const keyOf = own(mergedLists, path);
  if (keyOf !== undefined && Array.isArray(sides.wanted)) {
    return sides.wanted.some((item) => needsMissingSchema(itemSides(sides, item, keyOf), path));
  }
  return memberNamesOf(sides.wanted).some((name) => {
    const member = mapSides(sides, (side) => memberOf(side, name));
    if (!withoutSchema.test(path)) return needsMissingSchema(member, `${path}.${name}`);
    const differs = (side: unknown): boolean =>
      isNested(side) && !isDeepStrictEqual(side, member.wanted);
    return isNested(member.wanted) && (differs(member.stored) || differs(member.last));
  });
}

const lastAppliedText = (shoot: unknown): string =>
  stringAt(shoot, 'metadata', 'annotations', lastAppliedKey);

/**
 * The Shoot that `kubectl apply` asks the server to store. It keeps what neither the manifest nor
 * the last applied configuration names. Undefined if the stored Shoot has no such configuration:
 * nothing says then which settings came from the manifest.
 */
export function appliedTo(stored: Shoot, manifest: Shoot): Shoot | undefined {
  const last = parseJson(lastAppliedText(stored));
  if (!isRecord(last)) return undefined;
  const { [lastAppliedKey]: _copied, ...annotations } = manifest.metadata?.annotations ?? {};
  const metadata = { namespace: stored.metadata?.namespace, ...manifest.metadata, annotations };
  const recorded = { ...manifest, metadata };
  // Gardener skips some checks if a request changes nothing, not even this annotation.
  const text = sameContent(recorded, last) ? lastAppliedText(stored) : JSON.stringify(recorded);
  const { uid, resourceVersion } = stored.metadata ?? {};
  const wanted = {
    ...manifest,
    metadata: {
      ...metadata,
      uid,
      resourceVersion,
      annotations: { ...annotations, [lastAppliedKey]: text },
    },
    status: stored.status,
  };
  const sides = { stored, last, wanted };
  return merge(sides, '', needsMissingSchema(sides, '') ? {} : mergedLists) as Shoot;
}

/**
 * A newer Gardener may have written fields, or a status, that would count as the manifest's
 * mistakes.
 */
function dropUnknownFieldsAndStatus({ status: _status, ...stored }: Shoot): Shoot {
  const copy = structuredClone(stored);
  for (const { problem, path } of check('Shoot', stored, 'error')) {
    const names = path.map((step) => String(typeof step === 'object' ? step.key : step));
    const parent = names
      .slice(0, -1)
      .reduce<unknown>(
        (value, name) => (Array.isArray(value) ? value[Number(name)] : memberOf(value, name)),
        copy,
      );
    if (problem === 'unknown' && isRecord(parent)) {
      Reflect.deleteProperty(parent, names.at(-1) ?? '');
    }
  }
  return copy;
}

/** The Shoot to judge when the old and the new one come from files. */
export function changedShoot(old: unknown, manifest: unknown): unknown {
  // An edited copy of the stored Shoot is complete: what it lacks was taken out.
  if (lastAppliedText(old) === '' || lastAppliedText(manifest) !== '') return manifest;
  const isReadable = (shoot: unknown): shoot is Shoot =>
    checkStructure('Shoot', shoot, { unknownFields: 'ignore' }).length === 0;
  if (!isReadable(old) || !isReadable(manifest)) return manifest;
  const applied = appliedTo(dropUnknownFieldsAndStatus(old), manifest);
  return applied === undefined ? manifest : withOwnPoolsFirst(applied, manifest);
}

/** An error names a pool by its index, which must lead to the right line of the manifest. */
function withOwnPoolsFirst(applied: Shoot, manifest: Shoot): Shoot {
  const { provider } = applied.spec;
  if (provider?.workers === undefined) return applied;
  const names = new Set(manifest.spec?.provider?.workers?.map(({ name }) => name));
  const workers = provider.workers.toSorted(
    (a, b) => Number(names.has(b.name)) - Number(names.has(a.name)),
  );
  return { ...applied, spec: { ...applied.spec, provider: { ...provider, workers } } };
}
