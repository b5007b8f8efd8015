import { requireKnownKeys, requireTime } from '@gardener-inplace/api/internal';
import type { JudgeShootOptions, ShootRule, ValidationOptions } from '@gardener-inplace/validation';
import { requireKnownOptions } from '@gardener-inplace/validation/internal';

/** Returns the options for one request. It is also called once when the handler is made. */
export type OptionsOf = () => ValidationOptions;

/** How Shoots are judged. */
export type ShootOptions<Custom extends ShootRule = ShootRule> = ValidationOptions &
  Pick<JudgeShootOptions<Custom>, 'rules'>;

type OptionNames = readonly (keyof ShootOptions)[];

/** Custom rules are about Shoots, so no other handler takes them. */
const commonOptionNames: OptionNames = ['now', 'featureGates', 'vocabulary', 'strict'];
export const shootOptionNames: OptionNames = [...commonOptionNames, 'rules'];

export function requireFunction(name: string, value: unknown): void {
  if (typeof value === 'function') return;
  const demand = value === undefined ? 'is required: pass' : 'must be';
  throw new TypeError(`the option "${name}" ${demand} a function`);
}

type OptionsReader = () => ShootOptions & Pick<JudgeShootOptions, 'now'>;

/**
 * Checks the options at once, so that a mistake stops the program at its start. The result gives
 * the options of one request: those of `optionsOf` over the fixed ones, with the gates and rules of
 * both.
 */
export function createOptionsReader(
  optionsOf: () => ShootOptions,
  fixed: ShootOptions = {},
  names: OptionNames = commonOptionNames,
): OptionsReader {
  requireFunction('optionsOf', optionsOf);
  requireValid(fixed, names);
  requireValid(readAtStart(optionsOf) ?? {}, names);

  return () => {
    const given = optionsOf() ?? {};
    requireValid(given, names);
    return {
      now: given.now ?? fixed.now ?? new Date(),
      strict: given.strict ?? fixed.strict ?? false,
      vocabulary: given.vocabulary ?? fixed.vocabulary ?? 'shipped',
      featureGates: { ...fixed.featureGates, ...given.featureGates },
      rules: [...(fixed.rules ?? []), ...(given.rules ?? [])],
    };
  };
}

/** What `optionsOf` reads may not be loaded yet. If it still throws later, requests are denied. */
function readAtStart(optionsOf: () => ShootOptions): ShootOptions | undefined {
  try {
    return optionsOf();
  } catch {
    return undefined;
  }
}

function requireValid(options: ShootOptions, names: OptionNames): void {
  if (isPromise(options)) throw new TypeError('"optionsOf" must return the options, not a promise');
  requireKnownKeys(options, names, 'option');
  requireKnownOptions(options);
  if (options.now !== undefined) requireTime(options.now, 'The option "now"');
}

export const isPromise = (value: unknown): value is PromiseLike<unknown> =>
  typeof (value as PromiseLike<unknown> | undefined)?.then === 'function';
