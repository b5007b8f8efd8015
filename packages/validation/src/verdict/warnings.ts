// What may make a verdict wrong, although it is no reason to refuse the Shoot or the call.
import type { CloudProfile } from '@gardener-inplace/api';
import { nearMisses } from '@gardener-inplace/api/internal';
import type { ShootRule } from '../custom-rule.js';
import { isMembers, textOf, type ValidationOptions } from '../model/input.js';
import type { ShootView } from '../model/shoot.js';
import { describeProfileMismatch } from '../rules/kinds.js';
import {
  type JudgeShootOptions,
  optionNames,
  requestKeys,
  type ShootObjects,
  type ShootRequest,
} from './request.js';

/** Warns of keys and values that have no effect. The caller may have meant them to add a check. */
export function argumentWarnings(
  request: ShootRequest,
  options: JudgeShootOptions<ShootRule>,
): readonly string[] {
  return [
    ...unknownKeyWarnings(request, requestKeys, 'key'),
    ...unknownKeyWarnings(options, optionNames, 'option'),
    ...nearMisses(options.featureGates, ['InPlaceNodeUpdates'], 'feature gate'),
    ...mistypedOptionWarnings(options),
  ];
}

function unknownKeyWarnings(
  object: object,
  known: readonly string[],
  noun: string,
): readonly string[] {
  return Object.entries(object)
    .filter(([key, value]) => value !== undefined && !known.includes(key))
    .map(([key]) => `the ${noun} "${key}" is unknown, and has no effect`);
}

/** A value of another type, such as the string "true", counts as the option's default. */
function mistypedOptionWarnings({
  featureGates,
  strict,
  vocabulary,
}: ValidationOptions): readonly string[] {
  const warnings: string[] = [];
  if (isMistypedFlag(strict)) {
    warnings.push('the option "strict" is ignored: it must be true or false');
  }
  const isKnownVocabulary = vocabulary === 'gep' || vocabulary === 'shipped';
  if (vocabulary && !isKnownVocabulary) {
    warnings.push('the option "vocabulary" is ignored: it must be shipped or gep');
  }
  const areGatesMistyped = Boolean(featureGates) && !isMembers(featureGates);
  if (areGatesMistyped || isMistypedFlag(featureGates?.InPlaceNodeUpdates)) {
    warnings.push(
      'the option "featureGates" is ignored: write it like { InPlaceNodeUpdates: true }',
    );
  }
  return warnings;
}

/** Whether a value looks like "on" but counts as off. */
const isMistypedFlag = (flag: unknown): boolean => Boolean(flag) && flag !== true;

/** Warns if `old` does not look like an earlier version of the same Shoot. */
export function storedShootWarnings({ old, shoot }: ShootObjects): readonly string[] {
  if (old === undefined) return [];
  if (!old.spec) return ['"old" has no spec, so it counts as a Shoot without workers'];

  const oldName = textOf(old.metadata?.name);
  const name = textOf(shoot?.metadata?.name);
  if (!oldName || !name || oldName === name) return [];
  return [`"old" is another Shoot: ${oldName}, not ${name}`];
}

/** Warns if the CloudProfile is missing, is empty, or is not the one that the Shoot names. */
export function profileWarnings(
  shoot: ShootView,
  cloudProfile: CloudProfile | undefined,
): readonly string[] {
  if (cloudProfile === undefined) {
    return ['no CloudProfile was given: versions, images and machine types were not looked up'];
  }
  if (!cloudProfile.spec) {
    return ['the CloudProfile has no spec: versions and machine types were not looked up'];
  }
  const mismatch = describeProfileMismatch(shoot, cloudProfile);
  return mismatch === undefined ? [] : [mismatch];
}
