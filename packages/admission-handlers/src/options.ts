import { nearMisses } from '@gardener-inplace/api';
import type { JudgeShootOptions, ShootRule, ValidationOptions } from '@gardener-inplace/validation';

/** Returns the options for one request. */
export type OptionsOf = () => ValidationOptions;

/** How Shoots are judged. */
export type ShootOptions<Custom extends ShootRule = ShootRule> = ValidationOptions & Pick<JudgeShootOptions<Custom>, 'rules'>;

export const optionNames: readonly (keyof ShootOptions)[] = ['now', 'featureGates', 'vocabulary', 'strict', 'rules'];

/** A misspelt option would be dropped, and a change admitted that it was meant to refuse. */
export function refuseNearMisses(options: unknown, known: readonly string[]): void {
  const [misspelt] = nearMisses(options, known, 'option');
  if (misspelt !== undefined) throw new TypeError(misspelt);
}

export function requireFunction(name: string, value: unknown): void {
  if (typeof value !== 'function')
    throw new TypeError(`the option "${name}" ${value === undefined ? 'is required: pass' : 'must be'} a function`);
}

/** The options of one request: those that `optionsOf` sets over the fixed ones, with the gates and rules of both. */
export function optionsNow(optionsOf: () => ShootOptions, fixed: ShootOptions = {}): ShootOptions & Pick<JudgeShootOptions, 'now'> {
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
