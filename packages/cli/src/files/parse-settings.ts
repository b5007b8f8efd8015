// Parses a policy or a configuration file. In YAML, a word such as `no` may be a boolean or a
// string. The controller and the node agent decide that by the type of the field, and the plugin
// must read the same file in the same way.
import { splitFieldPath } from './field-path.js';
import type { FileObject } from './file-object.js';
import { parseAllObjects, requireSingleObject } from './read-objects.js';
import type { TextFile } from './read-text.js';

/**
 * Parses the single object of the files. The types of the fields are not known here, so it parses
 * twice: first with all such words as booleans, and then with strings in the fields that were
 * invalid the first time.
 *
 * @param findInvalidFields Returns the fields that are wrong in a value, such as `window[0].days`.
 */
export function parseSettings(
  files: readonly TextFile[],
  path: string,
  findInvalidFields: (value: FileObject['value']) => readonly string[],
): FileObject {
  // This is not the same as leaving `isString` out: with the option, a key such as `no` stays a
  // string, as it does in the second pass.
  const withBooleans = requireSingleObject(parseAllObjects(files, path, { isString: () => false }));
  const invalidFields = findInvalidFields(withBooleans.value).map(splitFieldPath);

  const isString = (field: readonly string[]): boolean =>
    invalidFields.some((invalidField) => isWithin(field, invalidField));
  return requireSingleObject(parseAllObjects(files, path, { isString }));
}

const isWithin = (field: readonly string[], parent: readonly string[]): boolean =>
  parent.length > 0 && parent.every((name, index) => name === field[index]);
