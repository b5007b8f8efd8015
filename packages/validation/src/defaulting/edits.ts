// Defines what the defaulting steps share: the types of their inputs and results, and functions
// that edit a copy of a Shoot. `asUpdateOf` uses those to turn a manifest into an update.
import { toPlain, type Input, type Shoot } from '@gardener-inplace/api';
import { requireKind } from '@gardener-inplace/api/internal';
import type { ImageCatalog } from '../model/cloud-profile.js';
import { isMembers, memberAt, membersOf, type Members, type Settings } from '../model/input.js';
import type { ShootView } from '../model/shoot.js';
import {
  invalid,
  runRules,
  type FieldError,
  type FieldPath,
  type Params,
  type Rule,
} from '../rule.js';

/** A rule that is checked while a Shoot is completed, not afterwards. */
export type CompletionRule = Omit<Rule<never>, 'check'>;

/** Builds the error of a completion rule for an invalid value. */
export const completionErrors = (
  rule: CompletionRule,
  path: FieldPath,
  value: string,
  params: Params,
): readonly FieldError[] =>
  runRules([{ ...rule, check: () => [invalid(path, value, params)] }], undefined);

/** What a Shoot is completed from. */
export interface CompletionInputs {
  /** The Shoot as it was sent. */
  readonly sent: ShootView;
  readonly old: ShootView | undefined;
  readonly cloudProfile: unknown;
  /** The versions of `cloudProfile`, if the caller has read them already. */
  readonly catalog?: ImageCatalog | undefined;
  readonly settings: Settings;
}

/** The result of one defaulting step: the completed value, and what could not be completed. */
export interface Completion<Value = unknown> {
  readonly value: Value;
  readonly errors?: readonly FieldError[];
  /** Paths of fields that only a CloudProfile could complete. */
  readonly unresolved?: readonly string[];
}

/**
 * A copy with the defaults wherever it has no value, at any depth. A value of the wrong type stays,
 * for the rules to report.
 */
export function withDeepDefaults(value: unknown, defaults: unknown): unknown {
  if (!isMembers(defaults)) return value ?? defaults;
  const fields = value ?? {};
  if (!isMembers(fields)) return value;

  const filled: Record<string, unknown> = { ...fields };
  for (const name of Object.keys(defaults)) {
    filled[name] = withDeepDefaults(memberAt(fields, name), defaults[name]);
  }
  return filled;
}

/**
 * A copy with another value at a path; undefined removes it. A value of the wrong type on the way
 * stays.
 */
export function withValueAt(root: unknown, path: readonly string[], value: unknown): unknown {
  const [name, ...remainingPath] = path;
  if (name === undefined) return value;
  const parent = root ?? {};
  if (!isMembers(parent) || memberAt(parent, ...path) === value) return root;
  const member = withValueAt(memberAt(parent, name), remainingPath, value);
  if (member !== undefined) return { ...parent, [name]: member };
  const { [name]: _removed, ...otherFields } = parent;
  return otherFields;
}

const workersPath = ['spec', 'provider', 'workers'];

/** A copy of a Shoot with each pool changed. */
export function mapPools(
  shoot: unknown,
  change: (pool: Members, index: number) => unknown,
): unknown {
  const pools = memberAt(shoot, ...workersPath);
  if (!Array.isArray(pools)) return shoot;
  return withValueAt(
    shoot,
    workersPath,
    pools.map((pool: unknown, index) => (isMembers(pool) ? change(pool, index) : pool)),
  );
}

/** A value with the errors and unresolved paths of the steps that led to it. */
export const combineCompletions = (
  value: unknown,
  steps: readonly Completion[],
): Required<Completion> => ({
  value,
  errors: steps.flatMap(({ errors = [] }) => errors),
  unresolved: steps.flatMap(({ unresolved = [] }) => unresolved),
});

/**
 * The fields of the spec that the scheduler or the API server assigns once. If an update omits one,
 * the server refuses the update or assigns a new value.
 */
const assignedSpecPaths: readonly (readonly string[])[] = [
  ['seedName'],
  ['schedulerName'],
  ['tolerations'],
  ['dns', 'domain'],
  ['networking', 'pods'],
  ['networking', 'services'],
  ['networking', 'nodes'],
  ['networking', 'ipFamilies'],
  ['networking', 'providerConfig'],
  ['maintenance', 'timeWindow'],
  ['kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSize'],
  ['kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSizeIPv6'],
];

/**
 * Turns a manifest into a request body that replaces the stored Shoot. It keeps the stored metadata
 * and what Gardener assigned: seed, domain, networks, maintenance window. Any other setting that
 * the manifest omits is removed.
 *
 * @throws TypeError if an argument is no Shoot, or the two have different names.
 * @example
 * await client.replace(resources.shoots, asUpdateOf(stored, manifest), { dryRun: true });
 */
export function asUpdateOf(stored: Input<Shoot>, manifest: Input<Shoot>): Shoot {
  for (const shoot of [stored, manifest]) requireKind(shoot, 'Shoot');
  const storedName = memberAt(stored, 'metadata', 'name');
  const name = memberAt(manifest, 'metadata', 'name');
  if (typeof storedName === 'string' && typeof name === 'string' && name && storedName !== name) {
    throw new TypeError(`asUpdateOf: the manifest is for the Shoot ${name}, not ${storedName}`);
  }

  let spec = memberAt(manifest, 'spec');
  for (const path of assignedSpecPaths) {
    const value = memberAt(stored, 'spec', ...path);
    if (value !== undefined && memberAt(spec, ...path) === undefined) {
      spec = withValueAt(spec, path, value);
    }
  }
  const storedMetadata = membersOf(memberAt(stored, 'metadata'));
  const manifestMetadata = membersOf(memberAt(manifest, 'metadata'));
  const mergeMap = (name: string): Members => ({
    ...membersOf(storedMetadata[name]),
    ...membersOf(manifestMetadata[name]),
  });
  const metadata = {
    ...manifestMetadata,
    ...storedMetadata,
    labels: mergeMap('labels'),
    annotations: mergeMap('annotations'),
  };
  return toPlain<unknown>({
    ...membersOf(stored),
    ...membersOf(manifest),
    metadata,
    spec,
    status: memberAt(stored, 'status'),
  }) as Shoot;
}
