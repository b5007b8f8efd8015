import { checkStructure } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { recognizeKind } from '../files/kinds.js';
import { type FileObject, visitObjects } from '../files/read-objects.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { hasRules } from './check-object.js';
import { findObject, identityOf, identityKey, formatObjectName } from './identity.js';

/** The objects of `validate --old`. */
export interface OldObjects {
  /**
   * The old object of the same name. Its own mistakes only cause a warning: the new file may be
   * what mends them.
   *
   * @throws Problem `SEVERAL_OBJECTS`
   */
  readonly match: (call: Call, object: FileObject) => FileObject['value'] | undefined;
  /** Prints a note for each that was not matched. */
  readonly noteUnmatched: () => void;
}

interface OldObject {
  /** Only the kind and the name, unless rules read more. */
  readonly value: FileObject['value'];
  readonly where: string;
  readonly mistake: string | undefined;
  isMatched: boolean;
}

function reduced({ value, where }: FileObject): OldObject {
  const kind = recognizeKind(value);
  const [error] =
    kind === undefined ? [] : checkStructure(kind, value, { unknownFields: 'ignore' });
  const { namespace, name } = identityOf(value);
  return {
    value: hasRules(kind) ? value : { kind: value['kind'], metadata: { namespace, name } },
    where: where(),
    mistake: error && `${where(error.field)}: ignoring ${error.field}: ${error.detail}`,
    isMatched: false,
  };
}

/** Without the flag, or with an empty List, there are none. */
export async function readOldObjects(call: Call): Promise<OldObjects> {
  const byName = new Map<string, OldObject[]>();
  const kinds = new Set<unknown>();
  const keys = new Set<string>();
  const visit = (object: FileObject): OldObject | undefined => {
    const old = reduced(object);
    const name = formatObjectName(object.value);
    if (keys.has(identityKey(old.value))) {
      writeLine(call.stderr, `warning: ${old.where}: ignoring a second ${name}`);
      return undefined;
    }
    keys.add(identityKey(old.value));
    if (byName.get(name)?.push(old) === undefined) byName.set(name, [old]);
    kinds.add(object.value['kind']);
    return old;
  };
  if (call.flags.old !== undefined) {
    await visitObjects(call, [call.flags.old], { visit, mayBeEmpty: true });
  }
  return {
    match: ({ flags, stderr }, { value, where }) => {
      const identity = identityOf(value);
      const namespace = identity.namespace || (flags.namespace ?? '');
      const sameNamed = byName.get(formatObjectName(value)) ?? [];
      const old = findObject(sameNamed, { ...identity, namespace });
      if (old !== undefined) old.isMatched = true;
      const kind = recognizeKind(value);
      if (kind === undefined) return old?.value;
      if (old === undefined && namespace === '' && sameNamed.length > 0) {
        const detail = `no single old object matches ${formatObjectName(value)}`;
        throw new Problem('SEVERAL_OBJECTS', {
          where: where(),
          detail,
          help: 'specify its namespace with -n',
        });
      }
      if (old === undefined && flags.old !== undefined && (kinds.has(kind) || kinds.size === 0)) {
        writeLine(
          stderr,
          `warning: ${where()}: ${formatObjectName(value)}: no old object has this name and namespace, so its creation is checked`,
        );
      }
      if (old?.mistake !== undefined) writeLine(stderr, `warning: ${old.mistake}`);
      return old?.value;
    },
    noteUnmatched: () => {
      for (const [name, sameNamed] of byName) {
        for (const { where, isMatched } of sameNamed) {
          if (!isMatched) {
            writeLine(call.stderr, `note: ${where}: ${name}: no file has the new object`);
          }
        }
      }
    },
  };
}
