// A caller's own mistakes in the arguments of `judgeShoot`. Each throws a TypeError, because going
// on could allow a forbidden change. Mistakes in the objects are errors of the verdict instead.
import { nearMisses, requireTime } from '@gardener-inplace/api/internal';
import type { ShootRule } from '../custom-rule.js';
import { resolveSettings, type Settings } from '../model/input.js';
import type { Runnable } from '../rule.js';
import { type JudgeShootOptions, optionNames, type ShootRequest } from './request.js';

/** Checks both arguments, and returns the options with their defaults. */
export function requireValidArguments(
  request: ShootRequest,
  options: JudgeShootOptions<ShootRule>,
): Settings {
  if (request?.shoot === undefined) {
    throw new TypeError('"shoot" is required: pass { shoot, old, cloudProfile }');
  }
  // Both keys are optional, so another name for one would silently turn its rules off.
  refuseOtherName(request, 'old', /(?:^|[^a-z])(?:old|prev(?!iew|ent)|before|stored|current)/i);
  refuseOtherName(request, 'cloudProfile', /prof/i);

  const settings = requireValidOptions(options);
  if ('rules' in request && !('rules' in options)) {
    throw new TypeError('"rules" is an option: pass it in the second argument');
  }
  return settings;
}

/** Checks the options, and returns them with their defaults. */
export function requireValidOptions(options: JudgeShootOptions<ShootRule>): Settings {
  const [misspelt] = nearMisses(options, optionNames, 'option');
  if (misspelt !== undefined) throw new TypeError(misspelt);

  const now = requireTime(options?.now, 'options.now');
  const rules = options.rules ?? [];
  if (!Array.isArray(rules as unknown) || !rules.every(isRule)) {
    throw new TypeError(
      'the option "rules" must be a list of rules: pass [{ id, sentence, check }]',
    );
  }
  return resolveSettings(options, now);
}

const isRule = (rule: Partial<Runnable<never>> | undefined): boolean =>
  typeof rule?.id === 'string' &&
  typeof rule.sentence === 'string' &&
  typeof rule.check === 'function';

/**
 * Throws if the request lacks a key but has another that was probably meant for it, such as
 * `previousShoot` for `old`.
 *
 * @param otherNames matches the words of such a key
 */
function refuseOtherName(
  request: ShootRequest,
  name: keyof ShootRequest,
  otherNames: RegExp,
): void {
  if (name in request) return;
  const otherName = Object.keys(request).find((key) => otherNames.test(splitCamelCase(key)));
  if (otherName !== undefined) {
    throw new TypeError(`unknown key "${otherName}": did you mean "${name}"?`);
  }
}

const splitCamelCase = (key: string): string => key.replace(/(?<=[a-z])[A-Z]/g, ' $&');
