import { nearMisses } from '@gardener-inplace/api/internal';
import type { JudgeShootOptions, ShootRule, ValidationOptions } from '@gardener-inplace/validation';

/** Returns the options for one request. */
export type OptionsOf = () => ValidationOptions;

/** How Shoots are judged. */
export type ShootOptions<Custom extends ShootRule = ShootRule> = ValidationOptions &
  Pick<JudgeShootOptions<Custom>, 'rules'>;

export const optionNames: readonly (keyof ShootOptions)[] = [
  'now',
  'featureGates',
  'vocabulary',
  'strict',
  'rules',
];

/** A misspelt option would be dropped, and a change admitted that it was meant to refuse. */
export function refuseNearMisses(options: unknown, known: readonly string[]): void {
  const [misspelt] = nearMisses(options, known, 'option');
  if (misspelt !== undefined) throw new TypeError(misspelt);
}

/**
 * Warnings for the keys that are no near miss. Such a key may still have been meant to add a check.
 */
export const unknownOptions = (options: object): readonly string[] =>
  Object.entries(options)
    .filter(
      ([key, value]) => value !== undefined && !(optionNames as readonly string[]).includes(key),
    )
    .map(([key]) => `the option "${key}" is unknown, and has no effect`);

export function requireFunction(name: string, value: unknown): void {
  if (typeof value !== 'function') {
    throw new TypeError(
      `the option "${name}" ${value === undefined ? 'is required: pass' : 'must be'} a function`,
    );
  }
}

/**
 * The options of one request: those that `optionsOf` sets over the fixed ones, with the gates and
 * rules of both.
 */
export function optionsNow(
  optionsOf: () => ShootOptions,
  fixed: ShootOptions = {},
): ShootOptions & Pick<JudgeShootOptions, 'now'> {
  const given = optionsOf() ?? {};
  if ('then' in given) throw new TypeError('"optionsOf" must return the options, not a promise');
  refuseNearMisses(given, optionNames);
  return {
    now: given.now ?? fixed.now ?? new Date(),
    strict: given.strict ?? fixed.strict ?? false,
    vocabulary: given.vocabulary ?? fixed.vocabulary ?? 'shipped',
    featureGates:
      fixed.featureGates && given.featureGates
        ? { ...fixed.featureGates, ...given.featureGates }
        : (given.featureGates ?? fixed.featureGates ?? {}),
    rules: [fixed.rules ?? [], given.rules ?? []].flat(),
  };
}
