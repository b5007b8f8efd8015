import type { schemas } from '../schemas/schemas.generated.js';
import type { StructureProblem } from './problem.js';
import { Shoot, validators } from './validators.generated.js';
import { Walk } from './walk.js';

type Kind = keyof typeof schemas;
type UnknownFields = 'error' | 'ignore';

/** Gardener's own API server decodes and validates these. */
const gardenKinds: readonly Kind[] = ['Shoot', 'CloudProfile', 'NamespacedCloudProfile'];

/** Fields that hold or identify everything else, which no release can make optional. */
const essential: readonly unknown[] = ['spec', 'provider', 'machine', 'name', 'version'];

/**
 * A compatible API change may add an allowed value or make a field optional. It can't change a
 * type, `apiVersion` or `kind`.
 */
const mayBeNewer = ({ problem, path }: StructureProblem): boolean =>
  (problem === 'enum' && path.length > 1) ||
  (problem === 'missing' && !essential.includes(path.at(-1)));

const walkFor = (kind: Kind, unknownFields: UnknownFields): Walk => {
  if (unknownFields === 'error') return new Walk(true);
  return new Walk(false, gardenKinds.includes(kind) ? mayBeNewer : undefined);
};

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
): readonly StructureProblem[] =>
  typeof kind === 'string' && Object.hasOwn(validators, kind)
    ? walkFor(kind, unknownFields).run(validators[kind], value)
    : [{ problem: 'enum', path: ['kind'], value: kind, expected: Object.keys(validators) }];

/**
 * {@link check} for a Shoot. A bundle that uses only this leaves out the code of the other kinds.
 * For messages, use `checkStructure` of the validation package.
 */
export const checkShoot = (
  value: unknown,
  unknownFields: UnknownFields = 'error',
): readonly StructureProblem[] => walkFor('Shoot', unknownFields).run(Shoot, value);
