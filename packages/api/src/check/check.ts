// Checks that an object has the fields and types of its kind.
import type { schemas } from '../schemas/schemas.generated.js';
import type { StructureProblem } from './problem.js';
import { Shoot, validators } from './validators.generated.js';
import { Walk } from './walk.js';

type Kind = keyof typeof schemas;
type UnknownFields = 'error' | 'ignore';

/**
 * Checks a value against the schema of its kind and returns up to 1000 problems. `checkStructure`
 * in the validation package turns them into messages. A Date counts as its RFC 3339 string.
 *
 * ```ts
 * check('Node', { spec: { unschedulable: 'yes' } });
 * // [{ problem: 'type', path: ['spec', 'unschedulable'], value: 'yes', expected: ['boolean'] }]
 * ```
 * @param unknownFields `ignore` accepts unknown fields, and in Shoots and profiles also new enum
 *   values and fields that became optional.
 */
export const check = (
  kind: Kind,
  value: unknown,
  unknownFields: UnknownFields = 'error',
): readonly StructureProblem[] => {
  const isKnownKind = typeof kind === 'string' && Object.hasOwn(validators, kind);
  if (!isKnownKind) {
    return [{ problem: 'enum', path: ['kind'], value: kind, expected: Object.keys(validators) }];
  }
  return createWalk(kind, unknownFields).run(validators[kind], value);
};

/**
 * {@link check} for a Shoot. A bundle that uses only this leaves out the code of the other kinds.
 * For messages, use `checkStructure` of the validation package.
 */
export const checkShoot = (
  value: unknown,
  unknownFields: UnknownFields = 'error',
): readonly StructureProblem[] => createWalk('Shoot', unknownFields).run(Shoot, value);

function createWalk(kind: Kind, unknownFields: UnknownFields): Walk {
  if (unknownFields === 'error') return new Walk({ reportsUnknownFields: true });
  const tolerates = gardenKinds.includes(kind) ? mayComeFromNewerApi : undefined;
  return new Walk({ reportsUnknownFields: false, tolerates });
}

/** Gardener's own API server validates these kinds, so its newer releases may allow more. */
const gardenKinds: readonly Kind[] = ['Shoot', 'CloudProfile', 'NamespacedCloudProfile'];

/** Fields that hold or identify everything else, which no release can make optional. */
const essentialFields: readonly unknown[] = ['spec', 'provider', 'machine', 'name', 'version'];

/** Whether a compatible API change explains a problem: a new enum value, or an optional field. */
function mayComeFromNewerApi({ problem, path }: StructureProblem): boolean {
  // The enums at the top level are `apiVersion` and `kind`, which no compatible change touches.
  if (problem === 'enum') return path.length > 1;
  return problem === 'missing' && !essentialFields.includes(path.at(-1));
}
