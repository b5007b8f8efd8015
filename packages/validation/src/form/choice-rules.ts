// Runs the rules of `judgeShoot` on hundreds of Shoots that differ in only one version. Most rules
// give the same result for all of those Shoots, so their results are computed once and reused.
import { newestMinor } from '../model/feature-history.generated.js';
import type { Settings } from '../model/input.js';
import type { ShootUpdate } from '../model/shoot-update.js';
import { parseKubernetesMinor } from '../model/versions.js';
import { runRules, type Block, type Rule } from '../rule.js';
import { dependentRules, type VersionKind } from '../rules/dependent-rules.js';
import { toChoiceReason, type ChoiceReason } from './reasons.js';

/** A rule, and the results that can be reused for it. Without any, it runs for every version. */
interface CachedRule<Context> {
  readonly rule: Rule<Context>;
  /** Set if the rule does not depend on the version that changes. */
  readonly constantReasons: readonly ChoiceReason[] | undefined;
  /** Set if the rule depends only on the minor. */
  readonly reasonsByMinor: Map<number | undefined, readonly ChoiceReason[]> | undefined;
}

/**
 * Runs the rules on one choice of a list.
 *
 * @param chosenKubernetes the chosen version, in a list of Kubernetes versions
 */
export type CachedRules = (
  update: ShootUpdate,
  chosenKubernetes: string | undefined,
) => readonly ChoiceReason[];

/**
 * Prepares the rules for one list. It drops those that pass for every version of the list.
 *
 * @param toContext turns a choice into what these rules look at
 * @param anyChoice the choice on which the rules that do not depend on its version run
 */
export function cacheBlocks<Context>(
  blocks: readonly Block<Context>[],
  toContext: (update: ShootUpdate) => Context,
  anyChoice: ShootUpdate,
  kind: VersionKind,
): CachedRules {
  const { settings } = anyChoice;
  const context = toContext(anyChoice);
  const cached = blocks.map((block) =>
    block
      .map((rule) => cacheRule(rule, context, kind, settings))
      .filter((rule) => !alwaysPasses(rule)),
  );
  return (update, kubernetes) => runCachedBlocks(cached, toContext(update), kubernetes, settings);
}

function cacheRule<Context>(
  rule: Rule<Context>,
  context: Context,
  kind: VersionKind,
  { strict }: Settings,
): CachedRule<Context> {
  if (kind === 'kubernetes' && dependentRules.minor.includes(rule.id)) {
    return { rule, constantReasons: undefined, reasonsByMinor: new Map() };
  }
  const constantReasons = dependentRules[kind].includes(rule.id)
    ? undefined
    : runRules([rule], context, strict).map(toChoiceReason);
  return { rule, constantReasons, reasonsByMinor: undefined };
}

const alwaysPasses = <Context>({ constantReasons }: CachedRule<Context>): boolean =>
  constantReasons?.length === 0;

/** Gives the same result as `runBlocks`, but runs only the rules that have no reusable result. */
function runCachedBlocks<Context>(
  blocks: readonly (readonly CachedRule<Context>[])[],
  context: Context,
  chosenKubernetes: string | undefined,
  settings: Settings,
): readonly ChoiceReason[] {
  // All minors above the newest known one share one entry of the cache.
  const minor =
    chosenKubernetes === undefined
      ? undefined
      : Math.min(parseKubernetesMinor(chosenKubernetes), newestMinor + 1);

  const reasons: ChoiceReason[] = [];
  for (const block of blocks) {
    for (const cached of block) {
      const ruleReasons = runCachedRule(cached, context, minor, settings);
      for (const reason of ruleReasons) reasons.push(reason);
      if (cached.rule.decisive && ruleReasons.length > 0) break;
    }
  }
  return reasons;
}

function runCachedRule<Context>(
  { rule, constantReasons, reasonsByMinor }: CachedRule<Context>,
  context: Context,
  minor: number | undefined,
  { strict }: Settings,
): readonly ChoiceReason[] {
  const cachedReasons = constantReasons ?? reasonsByMinor?.get(minor);
  if (cachedReasons !== undefined) return cachedReasons;

  const reasons = runRules([rule], context, strict).map(toChoiceReason);
  // A reason that names the full version would be wrong for the other patches of its minor.
  if (reasonsByMinor && !reasons.some(({ params }) => 'version' in params)) {
    reasonsByMinor.set(minor, reasons);
  }
  return reasons;
}
