import { checkStructure, type FieldError } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { kindOf } from '../files/kinds.js';
import { type FileObject, readFiles, readObjects } from '../files/read-objects.js';
import { formatOf, print } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { readProfiles } from '../shoots/profiles.js';
import { ruleOptions } from '../validation/rule-options.js';
import { checkObject, type Checked } from '../validation/check-object.js';
import { findObject, identityOf, nameOf } from '../validation/identity.js';
import { reviewConfigFile, warnAbout } from '../validation/node-config.js';

interface Line {
  readonly where: string;
  readonly object: string;
  readonly checked: Checked['depth'];
  /** In the order of lines. */
  readonly errors: readonly (FieldError & { readonly where: string; readonly line: number })[];
}

/** Whether objects may be created, or become what the files say; exit code 1 where one may not. */
export async function execute(call: Call): Promise<number> {
  formatOf(call);
  const options = ruleOptions(call);
  const objects = await readFiles(call, filesOf(call));
  const before = call.flags.old === undefined ? [] : await readObjects(call, call.flags.old);
  const profiles = await readProfiles(call, objects);
  const unmatched = new Set(before);
  const lines = objects.map((object): Line => {
    const old = earlierForm(call, before, object);
    if (old !== undefined) unmatched.delete(old);
    const { errors, depth, note } = checkObject(object.value, old?.value, profiles, options);
    if (depth !== 'nothing' && !object.value['apiVersion'])
      writeLine(call.stderr, `warning: ${object.where()}: kubectl needs an apiVersion`);
    if (note !== undefined) writeLine(call.stderr, `note: ${object.where()}: ${nameOf(object.value)}: ${note}`);
    if (errors.length === 0 && kindOf(object.value) === 'OperatingSystemConfig') warnAboutNodeConfig(call, object);
    return {
      where: object.where(),
      object: nameOf(object.value),
      checked: depth,
      errors: errors
        .map((error) => ({ ...error, where: object.where(error.field), line: object.line(error.field) }))
        .sort((a, b) => a.line - b.line),
    };
  });
  const isValid = lines.every(({ errors }) => errors.length === 0);
  if (lines.some(({ object, errors }) => object.startsWith('shoot/') && errors.length === 0)) writeLine(call.stderr, limits);
  for (const missing of unmatched) writeLine(call.stderr, `note: ${missing.where()}: ${nameOf(missing.value)}: no file has the new object`);
  print(call, {
    data: { valid: isValid, objects: lines },
    blocks: () => [lines.flatMap(linesOf)],
    names: lines.map(({ object }) => object),
  });
  return isValid ? 0 : 1;
}

const limits =
  "note: not checked: a Shoot's metadata, networking, DNS, control plane, schedules, extensions and provider configs; run impact -f FILE to check these on the server";

/** Gardener accepts these mistakes, so they are warnings here. Its OS extension adds the update command later. */
function warnAboutNodeConfig(call: Call, object: FileObject): void {
  const { errors, warnings } = reviewConfigFile(object);
  warnAbout(call, object, [...errors, ...warnings.filter(({ code }) => code !== 'OS_COMMAND_MISSING')]);
}

/** The old object of the same name. Its own mistakes only cause a warning: the new file may be what mends them. */
function earlierForm(call: Call, before: readonly FileObject[], { value, where }: FileObject): FileObject | undefined {
  const identity = identityOf(value);
  const namespace = identity.namespace || (call.flags.namespace ?? '');
  const old = findObject(before, { ...identity, namespace });
  const kind = kindOf(value);
  if (kind === undefined) return old;
  if (old === undefined && namespace === '' && before.some((each) => nameOf(each.value) === nameOf(value))) {
    throw new Problem('SEVERAL_OBJECTS', {
      where: where(),
      detail: `no single old object matches ${nameOf(value)}`,
      help: 'specify its namespace with -n',
    });
  }
  if (old === undefined && before.some((each) => each.value['kind'] === kind)) {
    writeLine(call.stderr, `warning: ${where()}: ${nameOf(value)}: no old object has this name and namespace, so its creation is checked`);
  }
  const [error] = old === undefined ? [] : checkStructure(kind, old.value, { unknownFields: 'ignore' });
  if (error !== undefined) writeLine(call.stderr, `warning: ${old?.where(error.field)}: ignoring ${error.field}: ${error.detail}`);
  return old;
}

function filesOf({ flags, positionals }: Call): readonly string[] {
  const files = [...(flags.filename ?? []), ...positionals];
  if (files.length > 0) return files;
  throw new Problem('USAGE', { where: 'kubectl inplace validate', detail: 'no file specified', help: 'pass -f FILE, or -f - for stdin' });
}

const linesOf = ({ object, errors, checked }: Line): readonly string[] => {
  if (errors.length > 0) return errors.map(({ where, field, detail, rule }) => `${where}: ${field}: ${detail} (${rule})`);
  return checked === 'nothing' ? [] : [`${object} valid`];
};
