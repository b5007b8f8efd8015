import { compareVersions, parseVersion, type VersionOperator } from '@gardener-inplace/api';

const part = /^\s*(!=|>=|=>|<=|=<|~>|[=<>~^])?\s*v?(\d+|[xX*])(?:\.(\d+|[xX*]))?(?:\.(\d+|[xX*]))?(?:[-+][0-9A-Za-z.+-]*)?\s*,?/;

const spellings: Readonly<Record<string, string>> = { '=>': '>=', '=<': '<=', '~>': '~' };

/** One comparison. `numbers` with missing parts stand for a range: `[1, 26]` covers every 1.26, none at all every version. */
function isMet(version: string, operator: string, numbers: readonly number[]): boolean {
  const holds = (comparison: VersionOperator, parts = 3): boolean => {
    const result = compareVersions(version, comparison, numbers.slice(0, parts).join('.'));
    return result.ok && result.value;
  };
  if (numbers.length === 0) return !['!=', '<', '>'].includes(operator);
  if (operator === '!=') return !holds('=');
  if (operator === '~') return holds('>=') && holds('=', 2);
  // A caret fixes everything up to the first number that is not zero.
  if (operator === '^') return holds('>=') && holds('=', numbers.findIndex((number) => number !== 0) + 1 || 3);
  return holds(operator as VersionOperator);
}

const numbersOf = (parts: readonly (string | undefined)[]): readonly number[] => {
  const end = parts.findIndex((each) => each === undefined || !/^\d+$/.test(each));
  return parts.slice(0, end === -1 ? parts.length : end).map((digits) => Math.min(Number(digits), Number.MAX_SAFE_INTEGER));
};

/** Every comparison in `>= 1.26, < 1.30`; undefined when there is something else in it. */
const allMet = (version: string, text: string): boolean | undefined => {
  const hyphen = /^\s*(\S+)\s+-\s+(\S+)\s*$/.exec(text);
  if (hyphen) return allMet(version, `>=${hyphen[1]} <=${hyphen[2]}`);
  let rest = text.trim();
  if (rest === '') return undefined;
  let met = true;
  while (rest !== '') {
    const match = part.exec(rest);
    if (!match) return undefined;
    const operator = match[1] ?? '=';
    met &&= isMet(version, spellings[operator] ?? operator, numbersOf([match[2], match[3], match[4]]));
    rest = rest.slice(match[0].length);
  }
  return met;
};

/**
 * Whether a kubelet version meets a constraint such as `>= 1.26, < 1.30 || ~1.32`. Suffixes play no part. A version or a
 * constraint that can't be read is not met.
 */
export function meetsConstraint(kubelet: string, constraint: string): boolean {
  if (!parseVersion(kubelet).ok || constraint.length > 1000) return false;
  const alternatives = constraint.split('||').map((text) => allMet(kubelet, text));
  return alternatives.every((met) => met !== undefined) && alternatives.some((met) => met === true);
}
