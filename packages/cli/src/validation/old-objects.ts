// Reads the objects of `validate --old`, and pairs each new object with the one that it updates.
import { checkStructure } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { findKindError, hasLostKind, recognizeKind, structureProblem } from '../files/kinds.js';
import { visitObjects } from '../files/visit-objects.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { hasRules } from './check-object.js';
import { findObject, identityOf, identityKey, formatObjectName } from './identity.js';

/** The objects of `validate --old`. */
export interface OldObjects {
  /**
   * Returns the old object of the same kind and name. A mistake in it only causes a warning,
   * because the new file may be what fixes it.
   *
   * @throws Problem `SEVERAL_OBJECTS` if the new object has no namespace and several old ones fit.
   */
  readonly match: (call: Call, object: FileObject) => FileObject['value'] | undefined;
  /**
   * Refuses an `--old` that has only other kinds than the objects given to `match`. Their updates
   * would pass as creations.
   *
   * @throws Problem `WRONG_KIND`.
   */
  readonly requireComparable: () => void;
  /** Prints a note for each old object that `match` has not found a new object for. */
  readonly noteUnmatched: () => void;
}

interface OldObject {
  /** The whole object if its kind has rules, and otherwise only its kind, namespace and name. */
  readonly value: FileObject['value'];
  /** Its file and line. */
  readonly where: string;
  /** The first mistake in its structure, worded as a warning. */
  readonly mistake: string | undefined;
  isMatched: boolean;
}

interface OldObjectIndex {
  /** The key is `kind/name`. Objects in different namespaces share an entry. */
  readonly byName: ReadonlyMap<string, readonly OldObject[]>;
  readonly kinds: ReadonlySet<unknown>;
}

/** Reads the file of `--old`. Without the flag, or with an empty List, there are no old objects. */
export async function readOldObjects(call: Call): Promise<OldObjects> {
  const index = await readIndex(call);
  const newKinds = new Set<string>();
  return {
    match(matchingCall, object) {
      const kind = recognizeKind(object.value);
      if (kind !== undefined) newKinds.add(kind);
      return matchOldObject(index, matchingCall, object);
    },
    requireComparable: () => requireComparable(index, call, [...newKinds]),
    noteUnmatched: () => noteUnmatched(index, call),
  };
}

async function readIndex(call: Call): Promise<OldObjectIndex> {
  const byName = new Map<string, OldObject[]>();
  const kinds = new Set<unknown>();
  const identityKeys = new Set<string>();

  function visit(object: FileObject): OldObject | undefined {
    const kindError = findKindError(object.value);
    const hidesOldObject = kindError?.type === 'NotSupported' || hasLostKind(object.value);
    if (kindError !== undefined && hidesOldObject) throw structureProblem(object, kindError);

    const old = toOldObject(object);
    const name = formatObjectName(object.value);
    const key = identityKey(old.value);
    if (identityKeys.has(key)) {
      writeLine(call.stderr, `warning: ${old.where}: ignoring a second ${name}`);
      return undefined;
    }

    identityKeys.add(key);
    kinds.add(object.value['kind']);
    const sameNamed = byName.get(name) ?? [];
    sameNamed.push(old);
    byName.set(name, sameNamed);
    return old;
  }

  if (call.flags.old !== undefined) {
    await visitObjects(call, [call.flags.old], { visit, mayBeEmpty: true });
  }
  return { byName, kinds };
}

/** Keeps only what is needed later, because the file may be the dump of a whole cluster. */
function toOldObject({ value, where }: FileObject): OldObject {
  const kind = recognizeKind(value);
  const [error] =
    kind === undefined ? [] : checkStructure(kind, value, { unknownFields: 'ignore' });
  const { namespace, name } = identityOf(value);
  return {
    value: hasRules(kind) ? value : { kind: value['kind'], metadata: { namespace, name } },
    where: where(),
    mistake: error ? `${where(error.field)}: ignoring ${error.field}: ${error.detail}` : undefined,
    isMatched: false,
  };
}

function matchOldObject(
  { byName, kinds }: OldObjectIndex,
  { flags, stderr }: Call,
  { value, where }: FileObject,
): FileObject['value'] | undefined {
  const identity = identityOf(value);
  const name = formatObjectName(value);
  const namespace = identity.namespace || (flags.namespace ?? '');
  const sameNamed = byName.get(name) ?? [];

  const old = findObject(sameNamed, { ...identity, namespace });
  if (old !== undefined) old.isMatched = true;

  // An object of an unrecognized kind is not checked, so there is nothing to warn of.
  const kind = recognizeKind(value);
  if (kind === undefined) return old?.value;

  if (old !== undefined) {
    if (old.mistake !== undefined) writeLine(stderr, `warning: ${old.mistake}`);
    return old.value;
  }

  const isAmbiguous = namespace === '' && sameNamed.length > 0;
  if (isAmbiguous) {
    throw new Problem('SEVERAL_OBJECTS', {
      where: where(),
      detail: `no single old object matches ${name}`,
      help: 'specify its namespace with -n',
    });
  }

  // A profile often comes along only for its Shoot, so the user did not expect a match for it.
  const isCompanion = kind !== 'Shoot' && kinds.size > 0 && !kinds.has(kind);
  if (flags.old !== undefined && !isCompanion) {
    writeLine(
      stderr,
      `warning: ${where()}: ${name}: no old object has this name and namespace, so its creation is checked`,
    );
  }
  return undefined;
}

function requireComparable(
  { kinds }: OldObjectIndex,
  { flags }: Call,
  newKinds: readonly string[],
): void {
  // An empty List says that the objects do not exist yet.
  if (kinds.size === 0 || newKinds.length === 0) return;
  if (newKinds.some((kind) => kinds.has(kind))) return;
  throw new Problem('WRONG_KIND', {
    where: flags.old ?? '',
    detail: `the old files contain no ${newKinds.join(' and no ')}`,
    help: 'pass the stored objects with --old, or leave it out to check a creation',
  });
}

function noteUnmatched({ byName }: OldObjectIndex, { stderr }: Call): void {
  for (const [name, sameNamed] of byName) {
    for (const { where, isMatched } of sameNamed) {
      if (!isMatched) writeLine(stderr, `note: ${where}: ${name}: no file has the new object`);
    }
  }
}
