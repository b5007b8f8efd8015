import { toPlain, type Input, type Shoot } from '@gardener-inplace/api';
import { warnOfKind } from '@gardener-inplace/api/helpers';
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

export const completionErrors = (
  rule: CompletionRule,
  path: FieldPath,
  value: string,
  params: Params,
): readonly FieldError[] =>
  runRules([{ ...rule, check: () => [invalid(path, value, params)] }], undefined);

/** What a Shoot is completed from. */
export interface Sources {
  /** The Shoot as it was sent. */
  readonly sent: ShootView;
  readonly old: ShootView | undefined;
  readonly cloudProfile: unknown;
  readonly settings: Settings;
}

/** What one step of the completion made of a value. */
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
  const given = value ?? {};
  if (!isMembers(given)) return value;
  const filled = Object.entries(defaults).map(([name, defaultValue]) => [
    name,
    withDeepDefaults(memberAt(given, name), defaultValue),
  ]);
  return { ...given, ...Object.fromEntries(filled) };
}

/**
 * A copy with another value at a path; undefined removes it. A value of the wrong type on the way
 * stays.
 */
export function withValueAt(root: unknown, path: readonly string[], value: unknown): unknown {
  const [name, ...rest] = path;
  if (name === undefined) return value;
  const parent = root ?? {};
  if (!isMembers(parent) || memberAt(parent, ...path) === value) return root;
  const member = withValueAt(memberAt(parent, name), rest, value);
  if (member !== undefined) return { ...parent, [name]: member };
  const { [name]: _removed, ...others } = parent;
  return others;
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
export const gathered = (value: unknown, steps: readonly Completion[]): Required<Completion> => ({
  value,
  errors: steps.flatMap(({ errors = [] }) => errors),
  unresolved: steps.flatMap(({ unresolved = [] }) => unresolved),
});

/**
 * Assigned once, by the scheduler or on creation. The server refuses, or picks again, if an update
 * leaves them out.
 */
const assigned: readonly (readonly string[])[] = [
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
 * ```ts
 * await client.replace(resources.shoots, asUpdateOf(stored, manifest), { dryRun: true });
 * ```
 */
export function asUpdateOf(stored: Input<Shoot>, manifest: Input<Shoot>): Shoot {
  for (const shoot of [stored, manifest]) warnOfKind(shoot, 'Shoot');
  let spec = memberAt(manifest, 'spec');
  for (const path of assigned) {
    const value = memberAt(stored, 'spec', ...path);
    if (value !== undefined && memberAt(spec, ...path) === undefined) {
      spec = withValueAt(spec, path, value);
    }
  }
  const before = membersOf(memberAt(stored, 'metadata'));
  const after = membersOf(memberAt(manifest, 'metadata'));
  const merged = (name: string): Members => ({
    ...membersOf(before[name]),
    ...membersOf(after[name]),
  });
  const metadata = {
    ...after,
    ...before,
    labels: merged('labels'),
    annotations: merged('annotations'),
  };
  return toPlain<unknown>({
    ...membersOf(stored),
    ...membersOf(manifest),
    metadata,
    spec,
    status: memberAt(stored, 'status'),
  }) as Shoot;
}
