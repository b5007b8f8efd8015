import { nearMisses } from '@gardener-inplace/api';
import type { JudgeShootOptions, ValidationOptions } from '@gardener-inplace/validation';

/** Returns the options for one request. */
export type OptionsOf = () => ValidationOptions;

/** How Shoots are judged. */
export type ShootOptions = ValidationOptions & Pick<JudgeShootOptions, 'rules'>;

export const optionNames: readonly (keyof ShootOptions)[] = ['now', 'featureGates', 'vocabulary', 'strict', 'rules'];

/** A misspelt option would be dropped, and a change admitted that it was meant to refuse. */
export function refuseNearMisses(options: unknown, known: readonly string[]): void {
  const [misspelt] = nearMisses(options, known, 'option');
  if (misspelt !== undefined) throw new TypeError(misspelt);
}

export function requireFunction(name: string, value: unknown): void {
  if (typeof value !== 'function') throw new TypeError(`the option "${name}" is required: pass a function`);
}

/** The options of one request: those of `optionsOf` over the fixed ones, with the rules of both. */
export function optionsNow(optionsOf: () => ShootOptions, fixed: ShootOptions = {}): ShootOptions & Pick<JudgeShootOptions, 'now'> {
  const given = optionsOf() ?? {};
  if ('then' in given) throw new TypeError('"optionsOf" must return the options, not a promise');
  refuseNearMisses(given, optionNames);
  const options = { ...fixed, ...given };
  const rules = fixed.rules && { rules: [...fixed.rules, ...(given.rules ?? [])] };
  return { ...options, ...rules, now: options.now ?? new Date() };
}

/** The same for the kinds that have no custom rules. */
export function withoutRules(optionsOf: OptionsOf): OptionsOf {
  if (typeof optionsOf !== 'function') throw new TypeError('"optionsOf" must be a function: pass () => options');
  return () => {
    const options = optionsNow(optionsOf);
    if (options.rules?.length) throw new TypeError('the option "rules" is for Shoots: pass it to shootHandler only');
    return options;
  };
}
