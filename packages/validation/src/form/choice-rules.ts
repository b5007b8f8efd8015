// The rules of the verdict, run for hundreds of Shoots that differ in one version. Most rules give
// the same answer for all of them.
import { newestMinor } from '../model/feature-history.generated.js';
import { parseKubernetesMinor } from '../model/versions.js';
import { runRules, type Block, type Rule } from '../rule.js';
import { toChoiceReason, type ChoiceReason } from './reasons.js';

/** The kind of version that a form changes. */
export type Subject = 'image' | 'kubernetes';

/**
 * The rules whose findings depend on each kind of version. A test accounts for all others. `minor`
 * is for a rule that decides by the minor of a Kubernetes version, and treats all minors alike that
 * are newer than the known ones.
 */
export const dependentRules: Readonly<Record<Subject | 'minor', readonly string[]>> = {
  image: [
    'STRICT-01',
    'STRICT-02',
    'STRICT-04',
    'V-ADM-01',
    'V-ADM-02',
    'V-ADM-03',
    'V-ADM-05',
    'V-ADM-07',
    'V-ADM-08',
    'V-ADM-10',
    'V-ADM-16',
    'V-ADM-18',
    'V-SHOOT-07',
    'V-SHOOT-14',
    'V-SHOOT-15',
    'V-SHOOT-16',
    'V-SHOOT-18',
    'V-SHOOT-32',
    'V-SHOOT-35',
    'VOCABULARY-01',
  ],
  kubernetes: [
    'STRICT-03',
    'V-ADM-06',
    'V-ADM-07',
    'V-ADM-16',
    'V-ADM-18',
    'V-SHOOT-10',
    'V-SHOOT-11',
    'V-SHOOT-12',
    'V-SHOOT-13',
    'V-SHOOT-18',
    'V-SHOOT-19',
    'V-SHOOT-20',
    'V-SHOOT-32',
    'V-SHOOT-34',
  ],
  minor: [
    'V-ADM-12',
    'V-SHOOT-27b',
    'V-SHOOT-28b',
    'V-SHOOT-49',
    'V-SHOOT-50',
    'V-SHOOT-51',
    'V-SHOOT-53',
    'V-SHOOT-54',
  ],
};

/**
 * Runs rules on a Shoot with this Kubernetes version in the field of a list. No version stands for
 * the versions of the draft.
 */
export type Runner<Context> = (
  version: string | undefined,
  context: Context,
) => readonly ChoiceReason[];

/**
 * Does what `runBlocks` does, for the versions of one list. A rule that doesn't depend on their
 * kind runs once, on the draft. One that depends on the minor runs on the first version of each,
 * unless its errors name that version.
 */
export function createRunners<Context>(
  all: readonly Block<Context>[],
  draft: Context,
  strict: boolean,
): (subject: Subject) => Runner<Context> {
  const run = (rule: Rule<Context>, context: Context): readonly ChoiceReason[] =>
    runRules([rule], context, strict).map(toChoiceReason);
  const ofDraft = all.map((block) =>
    block.map((rule) => ({ rule, draftReasons: run(rule, draft) })),
  );

  function planRule(subject: Subject, { rule, draftReasons }: (typeof ofDraft)[number][number]) {
    const isByMinor = subject === 'kubernetes' && dependentRules.minor.includes(rule.id);
    const byMinor = isByMinor ? new Map<number | undefined, readonly ChoiceReason[]>() : undefined;
    return {
      rule,
      byMinor,
      always: isByMinor || dependentRules[subject].includes(rule.id) ? undefined : draftReasons,
    };
  }

  return (subject) => {
    const blocks = ofDraft.map((block) =>
      block.map((each) => planRule(subject, each)).filter(({ always }) => always?.length !== 0),
    );
    return (version, context) => {
      const minor =
        version === undefined
          ? undefined
          : Math.min(parseKubernetesMinor(version), newestMinor + 1);
      const reasons: ChoiceReason[] = [];
      for (const block of blocks) {
        for (const { rule, byMinor, always } of block) {
          const known = always ?? byMinor?.get(minor);
          const ruleReasons = known ?? run(rule, context);
          if (!known && byMinor && !ruleReasons.some(({ params }) => 'version' in params)) {
            byMinor.set(minor, ruleReasons);
          }
          for (const reason of ruleReasons) reasons.push(reason);
          if (rule.decisive && ruleReasons.length > 0) break;
        }
      }
      return reasons;
    };
  };
}
