// JSON.parse accepts any depth, but JSON.stringify and recursive comparisons overflow the stack.

/** Real objects have a few dozen levels at most. */
const maxDepth = 500;

/** Says why a value is too deep to be checked, or returns undefined if it is not. */
export const nestingProblem = (value: unknown, name: string): string | undefined =>
  isDeeperThan(value, maxDepth)
    ? `${name} is nested more than ${maxDepth} levels deep: remove the deeply nested value`
    : undefined;

function isDeeperThan(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (depth === 0) return true;
  const members: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  return members.some((member) => isDeeperThan(member, depth - 1));
}
