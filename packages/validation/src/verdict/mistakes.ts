// A caller's own mistakes in the arguments of a validator. Each throws a TypeError, because going
// on could allow a forbidden change. Mistakes in the objects are errors of the verdict instead.
import {
  kindProblem,
  nearMisses,
  requireKind,
  requireKnownKeys,
  requireTime,
} from '@gardener-inplace/api/internal';
import type { ShootRule } from '../custom-rule.js';
import { isMembers, resolveSettings, type Settings } from '../model/input.js';
import type { Runnable } from '../rule.js';
import { type JudgeShootOptions, optionNames, requestKeys, type ShootRequest } from './request.js';

type Options = JudgeShootOptions<ShootRule>;

/** Checks both arguments of `judgeShoot`, and returns the options with their defaults. */
export function requireValidArguments(request: ShootRequest, options: Options): Settings {
  if (request?.shoot === undefined) {
    throw new TypeError('"shoot" is required: pass { shoot, old, cloudProfile }');
  }
  requireKnownKeys(request, requestKeys, 'key');
  return requireValidOptions(options);
}

/** Checks the options of a verdict, and returns them with their defaults. */
export function requireValidOptions(options: Options): Settings {
  requireKnownOptions(options ?? {});
  return resolveSettings(options, requireTime(options?.now, 'options.now'));
}

/**
 * Checks the names and values of options. All validators accept those of `judgeShoot`, so that one
 * object can describe a landscape.
 *
 * @param ownNames further options of the calling function
 */
export function requireKnownOptions(
  options: Partial<Options>,
  ownNames: readonly string[] = [],
): void {
  requireKind(options, 'set of options');
  requireKnownKeys(options, [...optionNames, ...ownNames], 'option');
  for (const [name, choices] of choicesByOption) requireChoice(name, options[name], choices);
  requireValidGates(options.featureGates ?? {});

  const rules = options.rules ?? [];
  if (!Array.isArray(rules as unknown) || !rules.every(isRule)) {
    throw new TypeError(
      'the option "rules" must be a list of rules: pass [{ id, sentence, check }]',
    );
  }
  // A rule may have members of its own, so only near misses count.
  const [misspelt] = rules.flatMap((rule) => nearMisses(rule, ['appliesToMaintenance'], 'key'));
  if (misspelt !== undefined) throw new TypeError(misspelt);
}

const choicesByOption: readonly (readonly [keyof Options, readonly unknown[]])[] = [
  ['strict', [true, false]],
  ['defaults', [true, false]],
  ['allowMissingProfile', [true, false]],
  ['vocabulary', ['shipped', 'gep']],
  ['causes', ['all', 'first']],
  ['unknownFields', ['error', 'ignore']],
];

function requireChoice(name: string, value: unknown, choices: readonly unknown[]): void {
  if (value === undefined || value === null || choices.includes(value)) return;
  const allowed = choices.map((choice) => JSON.stringify(choice)).join(' or ');
  throw new TypeError(`the option "${name}" must be ${allowed}`);
}

/** Gardener has many gates, and a caller may pass them all. Only one matters here. */
function requireValidGates(gates: unknown): void {
  if (!isMembers(gates) || kindProblem(gates, 'set of gates') !== undefined) {
    throw new TypeError('the option "featureGates" must look like { InPlaceNodeUpdates: true }');
  }
  const [misspelt] = nearMisses(gates, ['InPlaceNodeUpdates'], 'feature gate');
  if (misspelt !== undefined) throw new TypeError(misspelt);
  requireChoice('featureGates.InPlaceNodeUpdates', gates['InPlaceNodeUpdates'], [true, false]);
}

const isRule = (rule: Partial<Runnable<never>> | undefined): boolean =>
  typeof rule?.id === 'string' &&
  typeof rule.sentence === 'string' &&
  typeof rule.check === 'function';
