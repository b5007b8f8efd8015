// The verdict on a Shoot, reached in the four steps of Gardener's API server.
import { toPlain, type Shoot } from '@gardener-inplace/api';
import type { ShootRule } from './custom-rule.js';
import type { FieldError } from './rule.js';
import { readProfile } from './rules/kinds.js';
import { requireValidArguments } from './verdict/mistakes.js';
import type { JudgeShootOptions, ShootObjects, ShootRequest } from './verdict/request.js';
import { checkAgainstProfile, checkRules, fillInDefaults, readForRules } from './verdict/steps.js';
import { checkRequestStructure } from './verdict/structure.js';
import { argumentWarnings, profileWarnings, storedShootWarnings } from './verdict/warnings.js';

/** The verdict on a Shoot. */
export interface ShootJudgement {
  /** Whether there are no errors. */
  readonly allowed: boolean;
  /** Why the Shoot is refused. */
  readonly errors: readonly FieldError[];
  /** The first step that found an error. */
  readonly refusedBy: 'structure' | 'defaults' | 'rules' | 'cloudProfile' | undefined;
  /** The Shoot that was judged, with its defaults. */
  readonly shoot: Shoot;
  /** The stored Shoot that it was compared with. */
  readonly old: Shoot | undefined;
  /**
   * Fields that the server fills in from the CloudProfile. They were not checked, because no
   * profile was given.
   */
  readonly unresolved: readonly string[];
  /**
   * What may make the verdict wrong: a missing profile, an object of another name, an unknown key,
   * a mistyped option. Otherwise absent.
   */
  readonly warnings?: readonly string[];
}

/**
 * Decides whether a Shoot may be created or updated, in the API server's steps: structure,
 * defaults, rules, CloudProfile. `reviewShoot` in `@gardener-inplace/worker-pool` adds the effect
 * on each pool. For a verdict alone, this is the function to use.
 *
 * ```ts
 * const { allowed, errors } = judgeShoot({ old, shoot, cloudProfile }, { now: new Date() });
 * ```
 * @throws TypeError if `shoot` or `now` is missing, `now` is not a time, or the name of an option
 *   or a member of the request is misspelt. Other unknown keys get a warning. Malformed objects
 *   never throw: a promise, text, a list or another kind is an error of the structure.
 */
export function judgeShoot(
  request: ShootRequest,
  options: JudgeShootOptions<ShootRule>,
): ShootJudgement {
  const settings = requireValidArguments(request, options);
  const profile = readProfile(request.cloudProfile);
  const submitted = {
    shoot: toPlain(request.shoot),
    old: toPlain(request.old) ?? undefined,
    cloudProfile: profile.cloudProfile,
  } as ShootObjects;

  // The result has the Shoot with its defaults, even if the first step refuses it.
  const defaulted = fillInDefaults(submitted, options);
  const subject = readForRules(defaulted, settings);

  const { errors, refusedBy } = runSteps(options.causes, [
    {
      name: 'structure',
      check: () => [
        ...checkRequestStructure(submitted.shoot, request.old, options),
        ...profile.errors,
      ],
    },
    { name: 'defaults', check: () => defaulted.errors },
    { name: 'rules', check: () => checkRules(subject, defaulted, options) },
    { name: 'cloudProfile', check: () => checkAgainstProfile(subject, defaulted) },
  ]);

  const isProfileReadable = profile.errors.length === 0;
  const warnings = [
    ...argumentWarnings(request, options),
    ...storedShootWarnings(submitted),
    ...(isProfileReadable ? profileWarnings(subject.change.shoot, submitted.cloudProfile) : []),
  ];
  return {
    allowed: errors.length === 0,
    errors,
    refusedBy,
    shoot: defaulted.shoot,
    old: defaulted.old,
    unresolved: defaulted.unresolved,
    ...(warnings.length > 0 && { warnings }),
  };
}

interface Step {
  readonly name: NonNullable<ShootJudgement['refusedBy']>;
  readonly check: () => readonly FieldError[];
}

/** Collects the errors of the steps in order, and notes the first step that found one. */
function runSteps(
  causes: JudgeShootOptions['causes'],
  steps: readonly Step[],
): Pick<ShootJudgement, 'errors' | 'refusedBy'> {
  let errors: readonly FieldError[] = [];
  let refusedBy: ShootJudgement['refusedBy'];
  for (const { name, check } of steps) {
    const stepErrors = check();
    if (stepErrors.length === 0) continue;
    errors = errors.concat(stepErrors);
    refusedBy ??= name;
    // Rules read a misspelt or mistyped field as absent, so their errors would mislead.
    if (causes === 'first' || name === 'structure') break;
  }
  return { errors, refusedBy };
}
