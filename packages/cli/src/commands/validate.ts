// `kubectl inplace validate` checks whether the objects in files may be created, or may replace
// those of `--old`. It exits with 1 if one may not.
import type { FieldError, JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { recognizeKind } from '../files/kinds.js';
import { displayName } from '../files/list-files.js';
import { visitObjects } from '../files/visit-objects.js';
import { commandsFor } from '../output/advised-commands.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { type Profiles, readProfiles, type Unchecked } from '../shoots/profiles.js';
import { isShootOrProfile } from '../repository/read-repository.js';
import { checkObject, type ObjectCheck } from '../validation/check-object.js';
import { formatObjectName } from '../validation/identity.js';
import type { PoolCheck } from '../validation/in-place-pools.js';
import { printConfigWarnings, reviewConfigFile } from '../validation/node-config.js';
import { type OldObjects, readOldObjects } from '../validation/old-objects.js';
import { PoolSurroundings } from '../validation/pool-surroundings.js';
import type { UsersCheck } from '../validation/profile-users.js';
import { ruleOptions } from '../validation/rule-options.js';

/** One entry of `objects` in the JSON output. */
interface ObjectReport extends Unchecked {
  readonly where: string;
  /** Such as `shoot/demo`. */
  readonly object: string;
  readonly checked: ObjectCheck['depth'];
  /** In the order of their lines. */
  readonly errors: readonly (FieldError & { readonly where: string; readonly line: number })[];
}

interface CheckResult {
  readonly report: ObjectReport;
  /** Lines for stderr. They are held back, so that they appear in the order of the objects. */
  readonly notes: readonly string[];
}

/** An object that has been checked, or that waits until all files have been read. */
type Entry = CheckResult | FileObject;

/** What the checks of the objects have in common. */
interface CheckContext {
  readonly call: Call;
  readonly options: JudgeShootOptions;
  readonly oldObjects: OldObjects;
  /** Known only when all files have been read, like the next two. */
  readonly profiles?: Profiles;
  readonly checkUsers?: UsersCheck | undefined;
  readonly checkPool?: PoolCheck | undefined;
}

/** What a valid object of some kinds may still get wrong. */
const uncheckedParts = [
  {
    objectName: /^shoot\//,
    description:
      "a Shoot's metadata, credentials binding, networking, DNS, control plane, schedules, extensions and provider configs; run impact -f FILE to check these on the server",
  },
  {
    objectName: /^(namespaced)?cloudprofile\//,
    description:
      'anything in a profile but its Kubernetes and image versions, Shoots that are not in the files, and feature gates; run impact -f FILE to check these on the server',
  },
];

export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const options = ruleOptions(call);
  const files = requireFiles(call);
  const oldObjects = await readOldObjects(call);
  const context = { call, options, oldObjects };

  const { entries, surroundings } = await readEntries(context, files);
  const commands = commandsFor({ flags: { filename: files, recursive: call.flags.recursive } });
  const checkPool = await surroundings.loadPoolCheck(commands);
  const { profiles, checkUsers } = await readGardenObjects(call, entries);
  const reports = finishChecks({ ...context, profiles, checkUsers, checkPool }, entries);
  requireCheckedObject(files, reports);
  oldObjects.requireComparable();

  noteUncheckedParts(call, reports);
  oldObjects.noteUnmatched();
  const areAllValid = reports.every(isValid);
  print(call, {
    data: { valid: areAllValid, objects: reports },
    blocks: () => [reports.flatMap(formatObjectReport)],
    names: reports.map(({ object }) => object),
  });
  return areAllValid ? 0 : 1;
}

function requireFiles({ flags, positionals }: Call): readonly string[] {
  const files = [...(flags.filename ?? []), ...positionals];
  if (files.length > 0) return files;
  throw new Problem('USAGE', {
    where: 'kubectl inplace validate',
    detail: 'no file specified',
    help: 'pass -f FILE, or -f - for stdin',
  });
}

/** Objects of other kinds are skipped, but files that have nothing else must not pass as valid. */
function requireCheckedObject(files: readonly string[], reports: readonly ObjectReport[]): void {
  if (reports.some((report) => report.checked !== 'nothing' || !isValid(report))) return;
  throw new Problem('WRONG_KIND', {
    where: files.map(displayName).join(', '),
    detail: 'the files contain no object of a kind that is checked',
    help: 'pass a Shoot, a CloudProfile, an InPlacePool or another object of a node update',
  });
}

/**
 * Reads the files. Shoots, profiles and InPlacePools are left unchecked, because they depend on
 * objects that may come later. Anything else is checked at once, so that a dump need not stay in
 * memory.
 */
async function readEntries(
  context: CheckContext,
  files: readonly string[],
): Promise<{ readonly entries: Entry[]; readonly surroundings: PoolSurroundings }> {
  const entries: Entry[] = [];
  const surroundings = new PoolSurroundings();

  const visit = (object: FileObject): Entry => {
    const mustWait = isShootOrProfile(object.value) || isPool(object);
    const entry = mustWait ? object : check(context, object);
    if (isUnchecked(entry) || isValid(entry.report)) surroundings.add(object.value);
    entries.push(entry);
    return entry;
  };
  await visitObjects(context.call, files, { visit });
  return { entries, surroundings };
}

/** Collects the Shoots and profiles, which are checked against each other. */
async function readGardenObjects(
  call: Call,
  entries: readonly Entry[],
): Promise<Required<Pick<CheckContext, 'profiles' | 'checkUsers'>>> {
  const objects = entries.filter(isUnchecked).filter((object) => !isPool(object));
  const profiles = await readProfiles(call, objects);
  if (call.flags.old === undefined) return { profiles, checkUsers: undefined };

  // This import is dynamic, so that a run without `--old` does not load the forecast code.
  const { checkProfileUsers } = await import('../validation/profile-users.js');
  const others = objects.map(({ value }) => value);
  return { profiles, checkUsers: (update, options) => checkProfileUsers(others, update, options) };
}

/** Checks the objects that have waited, and prints the notes on all objects. */
function finishChecks(context: CheckContext, entries: Entry[]): readonly ObjectReport[] {
  const reports: ObjectReport[] = [];
  for (const [index, entry] of entries.entries()) {
    const result = isUnchecked(entry) ? check(context, entry) : entry;
    // This frees the object. Once it has looked up the line of a field, it holds its syntax tree.
    entries[index] = result;
    for (const note of result.notes) writeLine(context.call.stderr, note.trimEnd());
    reports.push(result.report);
  }
  return reports;
}

function check(context: CheckContext, object: FileObject): CheckResult {
  const { call, options, oldObjects, profiles, checkUsers, checkPool } = context;
  const notes: string[] = [];
  const bufferedCall = { ...call, stderr: { write: (text: string) => notes.push(text) } };

  const old = oldObjects.match(bufferedCall, object);
  const checked =
    checkPool !== undefined && isPool(object)
      ? checkPool(object.value, old)
      : checkObject(object.value, old, profiles, options, checkUsers);

  printWarnings(bufferedCall, object, checked);
  return { report: buildReport(object, checked), notes };
}

function printWarnings(call: Call, object: FileObject, checked: ObjectCheck): void {
  const { errors, depth, note, warnings = [] } = checked;
  const name = formatObjectName(object.value);

  for (const warning of warnings) {
    writeLine(call.stderr, `warning: ${object.where()}: ${name}: ${warning}`);
  }
  if (depth !== 'nothing' && !object.value['apiVersion']) {
    writeLine(call.stderr, `warning: ${object.where()}: kubectl needs an apiVersion`);
  }
  if (note !== undefined) writeLine(call.stderr, `note: ${object.where()}: ${name}: ${note}`);
  if (errors.length === 0 && recognizeKind(object.value) === 'OperatingSystemConfig') {
    warnAboutNodeConfig(call, object);
  }
}

/** Prints what the node agent would object to. Gardener accepts it, so errors are warnings here. */
function warnAboutNodeConfig(call: Call, object: FileObject): void {
  const { errors, warnings } = reviewConfigFile(object);
  // Gardener's extension for the operating system adds the update command later.
  const relevantWarnings = warnings.filter(({ code }) => code !== 'OS_COMMAND_MISSING');
  printConfigWarnings(call, object, [...errors, ...relevantWarnings]);
}

function buildReport(object: FileObject, { errors, depth, unchecked }: ObjectCheck): ObjectReport {
  return {
    where: object.where(),
    object: formatObjectName(object.value),
    checked: depth,
    ...unchecked,
    errors: errors
      .map((error) => ({
        ...error,
        where: object.where(error.field),
        line: object.line(error.field),
      }))
      .sort((a, b) => a.line - b.line),
  };
}

function noteUncheckedParts({ flags, stderr }: Call, reports: readonly ObjectReport[]): void {
  // A list of names has no place for what was left out.
  if (flags.output === 'name') {
    for (const { object, warnings = [] } of reports) {
      for (const warning of warnings) writeLine(stderr, `warning: ${object}: ${warning}`);
    }
  }

  const validReports = reports.filter(isValid);
  for (const { objectName, description } of uncheckedParts) {
    if (validReports.some(({ object }) => objectName.test(object))) {
      writeLine(stderr, `note: not checked: ${description}`);
    }
  }
}

function formatObjectReport({
  object,
  errors,
  checked,
  warnings,
}: ObjectReport): readonly string[] {
  if (errors.length > 0) {
    return errors.map(
      ({ where, field, detail, rule }) => `${where}: ${field}: ${detail} (${rule})`,
    );
  }
  if (warnings !== undefined) return [`${object} has no errors, but was ${warnings.join('; ')}`];
  return checked === 'nothing' ? [] : [`${object} valid`];
}

const isUnchecked = (entry: Entry): entry is FileObject => 'value' in entry;

const isPool = ({ value }: FileObject): boolean => recognizeKind(value) === 'InPlacePool';

const isValid = ({ errors }: ObjectReport): boolean => errors.length === 0;
