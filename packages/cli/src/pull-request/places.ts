// Gives each error of a pull request its file and line.
import { checkStructure, type FieldError } from '@gardener-inplace/validation';
import type { FileObject } from '../files/file-object.js';
import { findKindError, recognizeKind } from '../files/kinds.js';
import { Problem } from '../problem/problem.js';

export interface Place {
  /** Such as `head/shop.yaml:12`. */
  readonly where: string;
  readonly file: string;
  readonly line: number;
}

export type PlacedError = FieldError & Place;

/** Why an object has no answer. */
export interface Failure {
  readonly error: { readonly code: string } & Problem['facts'];
  /** Never empty. */
  readonly errors: readonly PlacedError[];
}

export function placeOf(object: FileObject, field?: string): Place {
  const where = object.where(field);
  return { where, file: fileOf(where), line: object.line(field) };
}

const fileOf = (where: string): string => where.slice(0, where.lastIndexOf(':'));

/** Adds the file to an error that has only `where` and `line`. */
export const withFile = <T extends { readonly where?: string }>(error: T): T =>
  error.where === undefined ? error : { ...error, file: fileOf(error.where) };

/** Returns the errors with their places, in the order of their lines. */
export const placeErrors = (
  object: FileObject,
  errors: readonly FieldError[],
): readonly PlacedError[] =>
  errors
    .map((error) => ({ ...error, ...placeOf(object, error.field) }))
    .sort((a, b) => a.line - b.line);

/**
 * Describes what was thrown for an object. A problem names only the first mistake in a structure,
 * so all of them are looked up.
 *
 * @param objects The new and the old form of the object, as far as they exist.
 * @throws what it is given, unless that is a problem of these objects.
 */
export function describeFailure(
  thrown: unknown,
  objects: readonly (FileObject | undefined)[],
): Failure {
  if (!(thrown instanceof Problem) || thrown.code === 'USAGE') throw thrown;

  const known = objects.filter((object) => object !== undefined);
  const mistakes = thrown.code === 'STRUCTURE' ? known.flatMap(findMistakes) : [];
  return {
    error: { code: thrown.code, ...thrown.facts },
    errors: mistakes.length > 0 ? mistakes : [toError(thrown, known[0])],
  };
}

function findMistakes(object: FileObject): readonly PlacedError[] {
  const kind = recognizeKind(object.value);
  const errors =
    kind === undefined
      ? [findKindError(object.value)].filter((error) => error !== undefined)
      : checkStructure(kind, object.value, { unknownFields: 'ignore' });
  return placeErrors(object, errors);
}

function toError({ code, facts }: Problem, object: FileObject | undefined): PlacedError {
  const { where, detail, help } = facts;
  return {
    rule: code,
    type: 'Invalid',
    field: '',
    detail: `${detail}; ${help}`,
    params: {},
    ...(parsePlace(where, code) ?? (object ? placeOf(object) : wholeFile(where))),
  };
}

/** A line may be followed by a column or a field. */
const fileAndLine = /^(?<file>.+?):(?<line>\d+)(?::\d+| \S+)?$/s;

/** These are about a file, even if they name no line. */
const fileCodes = ['FILE_UNREADABLE', 'NOT_TEXT', 'NOT_RENDERED'];

/** Returns undefined if a problem is not about a file, but about a server, for example. */
function parsePlace(where: string, code: string): Place | undefined {
  const { file, line } = fileAndLine.exec(where)?.groups ?? {};
  if (file === undefined) return fileCodes.includes(code) ? wholeFile(where) : undefined;
  return file.includes('://') ? undefined : { where: `${file}:${line}`, file, line: Number(line) };
}

const wholeFile = (file: string): Place => ({ where: `${file}:1`, file, line: 1 });
