// The three-way merge that `kubectl apply` performs on a Shoot or a profile. It follows
// `Patcher.patchSimple` in kubectl and `CreateThreeWayMergePatch` in apimachinery.
import { isDeepStrictEqual } from 'node:util';
import { isRecord, own } from '@gardener-inplace/api/internal';

/** One field in the stored object, in the last applied configuration and in the manifest. */
interface Sides {
  readonly stored: unknown;
  readonly lastApplied: unknown;
  readonly desired: unknown;
}

/** Returns the value that identifies an item of a list, like Kubernetes' `patchMergeKey`. */
type MergeKey = (item: unknown) => unknown;
type MergeKeysByPath = Readonly<Record<string, MergeKey>>;

/**
 * The lists with `patchStrategy: merge`, in Shoots and in profiles. Every other list is replaced as
 * a whole.
 */
const knownMergeKeys: MergeKeysByPath = {
  '.metadata.finalizers': (item) => item,
  '.metadata.ownerReferences': (item) => memberOf(item, 'uid'),
  '.spec.tolerations': (item) => memberOf(item, 'key'),
  '.spec.kubernetes.kubeAPIServer.admissionPlugins': (item) => memberOf(item, 'name'),
  '.spec.provider.workers': (item) => memberOf(item, 'name'),
  '.spec.kubernetes.versions': (item) => memberOf(item, 'version'),
  '.spec.machineImages': (item) => memberOf(item, 'name'),
  '.spec.machineImages.versions': (item) => memberOf(item, 'version'),
  '.spec.machineTypes': (item) => memberOf(item, 'name'),
  '.spec.volumeTypes': (item) => memberOf(item, 'name'),
  '.spec.regions': (item) => memberOf(item, 'name'),
  '.spec.regions.zones': (item) => memberOf(item, 'name'),
};

/**
 * Matches the fields without a schema. Their content belongs to an extension or an admission
 * plugin.
 */
const schemalessField =
  /\.((provider|infrastructure|controlPlane)Config|admissionPlugins\.config)$/;

/**
 * Merges the three forms of an object. If the merge would need a schema that does not exist,
 * kubectl sends a JSON merge patch instead, which replaces all lists.
 */
export function mergeObject(sides: Sides): unknown {
  const mergeKeys = needsMissingSchema(sides, '') ? {} : knownMergeKeys;
  return mergeField(sides, '', mergeKeys);
}

/** Returns the merged value of a field, or undefined if the field is removed. */
function mergeField(sides: Sides, path: string, mergeKeys: MergeKeysByPath): unknown {
  const { stored, lastApplied, desired } = sides;
  // A field that the manifest leaves out is removed only if an earlier manifest had set it.
  if (desired === undefined) return lastApplied === undefined ? stored : undefined;
  if (desired === null) return undefined;

  const mergeKey = own(mergeKeys, path);
  if (mergeKey !== undefined && Array.isArray(desired)) {
    return mergeList(sides, mergeKey, (item) => mergeField(item, path, mergeKeys));
  }
  if (!isRecord(desired)) return desired;

  const names = new Set([...memberNamesOf(stored), ...memberNamesOf(desired)]);
  const members = [...names].map(
    (name) => [name, mergeField(memberSides(sides, name), `${path}.${name}`, mergeKeys)] as const,
  );
  return Object.fromEntries(members.filter(([, value]) => value !== undefined));
}

/**
 * Merges a list in the order of the manifest. An item that another client added stays ahead of the
 * items that it preceded in the stored list.
 */
function mergeList(
  lists: Sides,
  mergeKey: MergeKey,
  mergeItem: (item: Sides) => unknown,
): readonly unknown[] {
  const stored = itemsOf(lists.stored);
  const appliedKeys = new Set(
    [...itemsOf(lists.lastApplied), ...itemsOf(lists.desired)].map(mergeKey),
  );
  let foreignItems = stored.filter((item) => !appliedKeys.has(mergeKey(item)));

  const merged: unknown[] = [];
  for (const desired of itemsOf(lists.desired)) {
    const item = itemSides(lists, desired, mergeKey);
    const storedIndex = stored.indexOf(item.stored);
    const preceding = foreignItems.filter((foreign) => stored.indexOf(foreign) < storedIndex);
    foreignItems = foreignItems.slice(preceding.length);
    merged.push(...preceding, mergeItem(item));
  }
  return [...merged, ...foreignItems];
}

/** Whether an object or a list differs inside a field without a schema. */
function needsMissingSchema(sides: Sides, path: string): boolean {
  const mergeKey = own(knownMergeKeys, path);
  if (mergeKey !== undefined && Array.isArray(sides.desired)) {
    return sides.desired.some((item) => needsMissingSchema(itemSides(sides, item, mergeKey), path));
  }

  const names = memberNamesOf(sides.desired);
  if (schemalessField.test(path)) {
    return names.some((name) => isChangedObjectOrList(memberSides(sides, name)));
  }
  return names.some((name) => needsMissingSchema(memberSides(sides, name), `${path}.${name}`));
}

function isChangedObjectOrList({ stored, lastApplied, desired }: Sides): boolean {
  if (!isObjectOrList(desired)) return false;
  return [stored, lastApplied].some(
    (side) => isObjectOrList(side) && !isDeepStrictEqual(side, desired),
  );
}

const memberSides = ({ stored, lastApplied, desired }: Sides, name: string): Sides => ({
  stored: memberOf(stored, name),
  lastApplied: memberOf(lastApplied, name),
  desired: memberOf(desired, name),
});

/** Finds an item of the manifest in the other two lists. */
function itemSides(lists: Sides, desired: unknown, mergeKey: MergeKey): Sides {
  const hasSameKey = (item: unknown): boolean => mergeKey(item) === mergeKey(desired);
  return {
    stored: itemsOf(lists.stored).find(hasSameKey),
    lastApplied: itemsOf(lists.lastApplied).find(hasSameKey),
    desired,
  };
}

const memberOf = (value: unknown, name: string): unknown =>
  isRecord(value) ? own(value, name) : undefined;

const memberNamesOf = (value: unknown): readonly string[] =>
  isRecord(value) ? Object.keys(value) : [];

const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const isObjectOrList = (value: unknown): boolean => typeof value === 'object' && value !== null;
