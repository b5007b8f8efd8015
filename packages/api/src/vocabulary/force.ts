// Reads and writes the Shoot annotation that forces a change during an in-place update, in both
// vocabularies.
import { toPlain, type Input } from '../input/input.js';
import { requireKind } from '../input/kinds.js';
import type { Shoot } from '../kinds/shoot.js';
import { operations } from '../marks.js';
import { formatValue } from './format-value.js';
import {
  disagreement,
  type Reading,
  type Vocabulary,
  type VocabularyConflict,
} from './vocabulary.js';

/**
 * Whether changes are allowed although pools are still being updated in place. The shipped spelling
 * counts only when the operation is exactly `force-in-place-update`, the GEP-0031 spelling only
 * when its value is `true`; another operation contradicts neither.
 *
 * @source V-SHOOT-18; GEP-0031 "ManualInPlaceUpdate strategy"
 */
export function forceReading(shoot: Input<Shoot>): Reading<boolean> {
  requireKind(shoot, 'Shoot');
  const annotations = shoot?.metadata?.annotations ?? {};
  const gepValue = annotations[operations.gepForceAnnotation] ?? undefined;
  const hasForceOperation = annotations[operations.annotation] === operations.force;

  const conflicts: VocabularyConflict[] = [];
  const isDeniedByGep = gepValue !== undefined && gepValue !== 'true';
  if (hasForceOperation && isDeniedByGep) {
    conflicts.push(
      disagreement(
        `metadata.annotations[${operations.gepForceAnnotation}]`,
        `metadata.annotations[${operations.annotation}]`,
        `${operations.gepForceAnnotation} is ${formatValue(gepValue)}, but the operation is ${operations.force}`,
      ),
    );
  }
  return { value: hasForceOperation || gepValue === 'true', conflicts };
}

/**
 * Turns force on or off, in one spelling only. In the shipped one, turning it on replaces other
 * operations; turning it off keeps them.
 */
export function writeForce(
  shootInput: Input<Shoot>,
  forced: boolean,
  vocabulary: Vocabulary,
): Shoot {
  const shoot = toPlain<Shoot>(shootInput);
  if (!forced && !shoot?.metadata?.annotations) return { ...shoot };

  // Remove both spellings, and then add back what applies.
  const {
    [operations.gepForceAnnotation]: _gep,
    [operations.annotation]: operation,
    ...otherAnnotations
  } = shoot?.metadata?.annotations ?? {};
  const annotations: Record<string, string> = otherAnnotations;
  const isOtherOperation = operation !== undefined && operation !== operations.force;
  if (isOtherOperation) annotations[operations.annotation] = operation;

  if (forced && vocabulary === 'gep') annotations[operations.gepForceAnnotation] = 'true';
  else if (forced) annotations[operations.annotation] = operations.force;
  return { ...shoot, metadata: { ...shoot?.metadata, annotations } };
}
