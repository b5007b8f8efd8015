// The first step of a verdict. It stands apart from the others because it needs the schemas, which
// the bundle of a form can do without.
import type { FieldError } from '../rule.js';
import { checkKinds } from '../rules/kinds.js';
import { checkShootStructure } from '../rules/structure.js';
import type { JudgeShootOptions } from './request.js';

/** Checks the Shoot against its schema. Of the stored Shoot, only the kind is checked. */
export function checkRequestStructure(
  shoot: unknown,
  old: unknown,
  { unknownFields = 'error' }: Pick<JudgeShootOptions, 'unknownFields'>,
): readonly FieldError[] {
  const schemaErrors = checkShootStructure(shoot, { unknownFields });
  return [
    ...schemaErrors.filter((error) => !isUnknownStatusField(error)),
    ...checkKinds('Shoot', { old }),
  ];
}

/** Users don't write a status, so an unknown field there comes from a newer server. */
const isUnknownStatusField = ({ field, params }: FieldError): boolean =>
  field.startsWith('status.') && params['name'] !== undefined;
