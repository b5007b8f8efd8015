import type { FieldError } from './field-error.js';
import { describe } from './messages.js';
import type { Finding, Rule } from './rule.js';

/** Rules that are asked in order until a decisive one complains. */
export type Block<Context> = readonly Rule<Context>[];

const toError = <Context>(rule: Rule<Context>, { type, path, value, params }: Finding): FieldError => ({
  rule: rule.id,
  type,
  field: path.toString(),
  ...(value === undefined ? {} : { value }),
  detail: describe(rule.id, params, rule.sentence, rule.messages),
  params,
});

/**
 * Asks rules about a context: built-in ones, your own, or both.
 *
 * ```ts
 * runRules([noMinorVersionSkip], shootUpdate(old, shoot, {}));
 * ```
 * @param strict also ask the rules that are stricter than upstream
 */
export function runRules<Context>(rules: Block<Context>, context: Context, strict = true): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const rule of rules) {
    if (rule.strict && !strict) continue;
    const found = rule.check(context);
    if (found.length === 0) continue;
    for (const each of found) errors.push(toError(rule, each));
    if (rule.decisive) break;
  }
  return errors;
}

/** Asks several blocks; a decisive complaint ends its own block only. */
export function runBlocks<Context>(blocks: readonly Block<Context>[], context: Context, strict: boolean): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const rules of blocks) for (const error of runRules(rules, context, strict)) errors.push(error);
  return errors;
}
