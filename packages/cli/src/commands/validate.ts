import type { Node, Pod } from '@gardener-inplace/api';
import type { FieldError } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { recognizeKind } from '../files/kinds.js';
import { type FileObject, isShootOrProfile, visitObjects } from '../files/read-objects.js';
import { commandsFor } from '../output/advised-commands.js';
import { requireOutputFormat, print } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { type Profiles, readProfiles } from '../shoots/profiles.js';
import { ruleOptions } from '../validation/rule-options.js';
import { checkObject, type Checked } from '../validation/check-object.js';
import { formatObjectName } from '../validation/identity.js';
import type { PoolCheck } from '../validation/in-place-pools.js';
import { reviewConfigFile, warnAbout } from '../validation/node-config.js';
import { readOldObjects } from '../validation/old-objects.js';

interface ObjectReport {
  readonly where: string;
  readonly object: string;
  readonly checked: Checked['depth'];
  /** In the order of lines. */
  readonly errors: readonly (FieldError & { readonly where: string; readonly line: number })[];
}

interface Result {
  readonly line: ObjectReport;
  /** For stderr. */
  readonly notes: readonly string[];
}

/** Whether objects may be created, or become what the files say; exit code 1 where one may not. */
export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const options = ruleOptions(call);
  const files = requireFiles(call);
  const before = await readOldObjects(call);
  const check = (object: FileObject, profiles?: Profiles, checkPool?: PoolCheck): Result => {
    const notes: string[] = [];
    const noting = { ...call, stderr: { write: (text: string) => notes.push(text) } };
    const old = before.match(noting, object);
    const checked =
      checkPool !== undefined && isPool(object)
        ? checkPool(object.value, old)
        : checkObject(object.value, old, profiles, options);
    return { line: reportObject(noting, object, checked), notes };
  };
  // A profile may come after its Shoot. Anything else is checked at once, so that a dump need not
  // stay in memory.
  const entries: (FileObject | Result)[] = [];
  const around: FileObject['value'][] = [];
  const podNamespaces = new Set<string>();
  let hasPool = false;
  let hasLostPods = false;
  const visit = (object: FileObject): unknown => {
    const entry = isShootOrProfile(object.value) || isPool(object) ? object : check(object);
    const kind =
      'value' in entry || entry.line.errors.length === 0 ? recognizeKind(object.value) : undefined;
    hasPool ||= kind === 'InPlacePool';
    if (kind === 'Pod') noteNamespace(podNamespaces, object.value);
    // Only pods that follow a pool are kept for it, so that a dump without one costs little memory.
    if (kind === 'InPlacePool' || (kind === 'Pod' && hasPool)) around.push(object.value);
    else if (kind === 'Node') around.push(copySlimNode(object.value));
    else if (kind === 'Pod') hasLostPods = true;
    return entries[entries.push(entry) - 1];
  };
  await visitObjects(call, files, { visit });
  const commands = commandsFor({ flags: { filename: files, recursive: call.flags.recursive } });
  const checkPool = hasPool
    ? (await import('../validation/in-place-pools.js')).poolCheckAmong(
        around,
        hasLostPods,
        [...podNamespaces],
        commands,
      )
    : undefined;
  const profiles = await readProfiles(
    call,
    entries.filter((entry) => 'value' in entry).filter((entry) => !isPool(entry)),
  );
  const lines = entries.map((entry, index) => {
    const { line, notes } = 'value' in entry ? check(entry, profiles, checkPool) : entry;
    // An object that was asked for the line of a field keeps its syntax in memory.
    entries[index] = { line, notes };
    for (const note of notes) writeLine(call.stderr, note.trimEnd());
    return line;
  });
  const isValid = lines.every(({ errors }) => errors.length === 0);
  for (const [kind, unchecked] of limits) {
    if (lines.some(({ object, errors }) => kind.test(object) && errors.length === 0)) {
      writeLine(call.stderr, `note: not checked: ${unchecked}`);
    }
  }
  before.noteUnmatched();
  print(call, {
    data: { valid: isValid, objects: lines },
    blocks: () => [lines.flatMap(formatObjectReport)],
    names: lines.map(({ object }) => object),
  });
  return isValid ? 0 : 1;
}

const isPool = ({ value }: FileObject): boolean => recognizeKind(value) === 'InPlacePool';

/** A copy, because a string may keep the whole text of its file alive. */
function copySlimNode({ metadata, spec, status }: Node): FileObject['value'] {
  const { name, labels } = metadata ?? {};
  return structuredClone({
    kind: 'Node',
    metadata: { name, labels },
    spec,
    status: { ...status, images: undefined },
  });
}

/** Keeps a copy, for the same reason. */
function noteNamespace(namespaces: Set<string>, { metadata }: Pod): void {
  const namespace = metadata?.namespace ?? 'default';
  if (!namespaces.has(namespace)) namespaces.add(structuredClone(namespace));
}

function reportObject(
  call: Call,
  object: FileObject,
  { errors, depth, note, warnings = [] }: Checked,
): ObjectReport {
  for (const warning of warnings) {
    writeLine(
      call.stderr,
      `warning: ${object.where()}: ${formatObjectName(object.value)}: ${warning}`,
    );
  }
  if (depth !== 'nothing' && !object.value['apiVersion']) {
    writeLine(call.stderr, `warning: ${object.where()}: kubectl needs an apiVersion`);
  }
  if (note !== undefined) {
    writeLine(call.stderr, `note: ${object.where()}: ${formatObjectName(object.value)}: ${note}`);
  }
  if (errors.length === 0 && recognizeKind(object.value) === 'OperatingSystemConfig') {
    warnAboutNodeConfig(call, object);
  }
  return {
    where: object.where(),
    object: formatObjectName(object.value),
    checked: depth,
    errors: errors
      .map((error) => ({
        ...error,
        where: object.where(error.field),
        line: object.line(error.field),
      }))
      .sort((a, b) => a.line - b.line),
  };
}

const limits = [
  [
    /^shoot\//,
    "a Shoot's metadata, credentials binding, networking, DNS, control plane, schedules, extensions and provider configs; run impact -f FILE to check these on the server",
  ],
  [
    /^(namespaced)?cloudprofile\//,
    'anything in a profile but its Kubernetes and image versions, whether Shoots still use a version, and feature gates; run kubectl apply --dry-run=server to check these',
  ],
] as const;

/**
 * Gardener accepts these mistakes, so they are warnings here. Its OS extension adds the update
 * command later.
 */
function warnAboutNodeConfig(call: Call, object: FileObject): void {
  const { errors, warnings } = reviewConfigFile(object);
  warnAbout(call, object, [
    ...errors,
    ...warnings.filter(({ code }) => code !== 'OS_COMMAND_MISSING'),
  ]);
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

const formatObjectReport = ({ object, errors, checked }: ObjectReport): readonly string[] => {
  if (errors.length > 0) {
    return errors.map(
      ({ where, field, detail, rule }) => `${where}: ${field}: ${detail} (${rule})`,
    );
  }
  return checked === 'nothing' ? [] : [`${object} valid`];
};
