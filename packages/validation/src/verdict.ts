// The verdict on a Shoot, reached in the four steps of Gardener's API server.
import { toPlain, type Shoot } from '@gardener-inplace/api';
import { isMaintenance, type ShootRule } from './custom-rule.js';
import type { FieldError } from './rule.js';
import { profileErrors, readProfile } from './rules/kinds.js';
import { describeAssumedImages } from './verdict/assumed-images.js';
import { requireValidArguments } from './verdict/mistakes.js';
import { judgeWithoutProfile } from './verdict/no-profile.js';
import type { JudgeShootOptions, ShootObjects, ShootRequest } from './verdict/request.js';
import {
  checkAgainstProfile,
  checkCustomRules,
  checkRules,
  fillInDefaults,
  readForRules,
} from './verdict/steps.js';
import { checkLookup, checkRequestStructure } from './verdict/structure.js';

/** The verdict on a Shoot. */
export interface ShootJudgement {
  /** Whether there are no errors. */
  readonly allowed: boolean;
  /** Why the Shoot is refused. */
  readonly errors: readonly FieldError[];
  /** The first step that found an error. Custom rules run last, and count as `rules`. */
  readonly refusedBy: 'structure' | 'defaults' | 'rules' | 'cloudProfile' | undefined;
  /** The Shoot that was judged, with its defaults. */
  readonly shoot: Shoot;
  /** The stored Shoot that it was compared with. */
  readonly old: Shoot | undefined;
  /** The fields that were not checked against a CloudProfile, because there was none. */
  readonly unresolved: readonly string[];
  /** Says in words what the verdict leaves out or assumes. Otherwise absent. */
  readonly warnings?: readonly string[];
}

/**
 * Decides whether a Shoot may be created or updated, in the API server's steps: structure,
 * defaults, rules, CloudProfile. `reviewShoot` in `@gardener-inplace/worker-pool` adds the effect
 * on each pool. A change that needs the Shoot's profile is refused without it.
 *
 * Only Gardener checks seeds, networking and DNS. ShootTemplates are not supported.
 *
 * @throws TypeError if `shoot` or `now` is missing, or an option or a member of the request is
 *   unknown or of another type. Malformed objects never throw: a promise, text, a list or another
 *   kind is an error of the structure.
 * @example
 * const { allowed, errors } = judgeShoot({ old, shoot, cloudProfile }, { now: new Date() });
 */
export function judgeShoot(
  request: ShootRequest,
  options: JudgeShootOptions<ShootRule>,
): ShootJudgement {
  const callerSettings = requireValidArguments(request, options);
  const { userInfo } = request;
  const settings = isMaintenance(userInfo) ? { ...callerSettings, strict: false } : callerSettings;

  const shoot = toPlain(request.shoot);
  const profile = readProfile(request.cloudProfile);
  const whyNoProfile = profileErrors(shoot, profile.cloudProfile);
  const hasProfile = whyNoProfile.length === 0;
  const submitted = {
    shoot,
    old: toPlain(request.old) ?? undefined,
    cloudProfile: hasProfile ? profile.cloudProfile : undefined,
  } as ShootObjects;

  // The result has the Shoot with its defaults, even if the first step refuses it.
  const defaulted = fillInDefaults(submitted, options);
  const subject = readForRules(defaulted, settings);
  const gap = hasProfile
    ? undefined
    : judgeWithoutProfile({ submitted, defaulted, subject, whyNoProfile }, options);

  // A server can hold an unmerged profile, so it refuses only a change that needs a profile.
  const wrongKind = profile.isUnmerged ? [] : profile.errors;
  const builtIn = runSteps(options.causes, [
    {
      name: 'structure',
      check: () => [
        ...checkRequestStructure(submitted, options),
        ...checkLookup(request),
        ...wrongKind,
      ],
    },
    { name: 'defaults', check: () => defaulted.errors },
    { name: 'rules', check: () => checkRules(subject, defaulted, options) },
    { name: 'cloudProfile', check: () => gap?.errors ?? checkAgainstProfile(subject, defaulted) },
  ]);
  const customErrors =
    builtIn.refusedBy === 'structure' ? [] : checkCustomRules(subject, options, userInfo);
  const errors = builtIn.errors.concat(customErrors);
  const warning = gap ? gap.warning : describeAssumedImages(submitted.old, subject.change);

  return {
    allowed: errors.length === 0,
    errors,
    refusedBy: builtIn.refusedBy ?? (errors.length > 0 ? 'rules' : undefined),
    shoot: defaulted.shoot,
    old: defaulted.old,
    unresolved: gap?.unresolved ?? [],
    ...(warning !== undefined && { warnings: [warning] }),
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
