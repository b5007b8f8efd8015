import type { FieldError } from '../field-error.js';
import { isMembers, memberAt, type Members } from '../unknown-value.js';

/** What one step of the completion made of a value. */
export interface Completion<Value = unknown> {
  readonly value: Value;
  readonly errors?: readonly FieldError[];
  /** Paths of fields that only a CloudProfile could complete. */
  readonly unresolved?: readonly string[];
}

/** A copy with the defaults wherever it has no value, at any depth. A value of the wrong type stays, for the rules to report. */
export function withDefaults(value: unknown, defaults: unknown): unknown {
  if (!isMembers(defaults)) return value ?? defaults;
  const given = value ?? {};
  if (!isMembers(given)) return value;
  const filled = Object.entries(defaults).map(([name, each]) => [name, withDefaults(memberAt(given, name), each)]);
  return { ...given, ...Object.fromEntries(filled) };
}

/** A copy with another value at a path; undefined removes it. A value of the wrong type on the way stays. */
export function withValueAt(root: unknown, path: readonly string[], value: unknown): unknown {
  const [name, ...rest] = path;
  if (name === undefined) return value;
  const parent = root ?? {};
  if (!isMembers(parent) || memberAt(parent, ...path) === value) return root;
  const member = withValueAt(memberAt(parent, name), rest, value);
  const { [name]: _removed, ...others } = parent;
  return member === undefined ? others : { ...parent, [name]: member };
}

const poolsPath = ['spec', 'provider', 'workers'];

/** A copy of a Shoot with each pool changed. */
export function mapPools(shoot: unknown, change: (pool: Members, index: number) => unknown): unknown {
  const pools = memberAt(shoot, ...poolsPath);
  if (!Array.isArray(pools)) return shoot;
  return withValueAt(
    shoot,
    poolsPath,
    pools.map((pool: unknown, index) => (isMembers(pool) ? change(pool, index) : pool)),
  );
}

/** A value with the errors and unresolved paths of the steps that led to it. */
export const gathered = (value: unknown, steps: readonly Completion[]): Required<Completion> => ({
  value,
  errors: steps.flatMap(({ errors = [] }) => errors),
  unresolved: steps.flatMap(({ unresolved = [] }) => unresolved),
});
