import { readFileSync } from 'node:fs';
import type { Difference } from './difference.js';

/** A difference that is meant. */
export interface Exception {
  /** As it is printed; `*` stands for any text. */
  readonly place: string;
  /** Beginning of what is printed; without it everything at that place is meant. */
  readonly what?: string;
  readonly reason: string;
}

/** @throws Error where an entry has no place or no reason. */
export function readExceptions(file: string): readonly Exception[] {
  const exceptions = JSON.parse(readFileSync(file, 'utf8')) as readonly Exception[];
  const bad = exceptions.findIndex(
    ({ place, reason }) =>
      typeof place !== 'string' || typeof reason !== 'string' || reason.trim() === '',
  );
  if (bad !== -1) throw new Error(`${file}: entry ${bad} needs a place and a reason`);
  return exceptions;
}

export interface Sorted {
  /** To be mended. */
  readonly open: readonly Difference[];
  readonly meant: readonly Difference[];
  /** Exceptions that nothing needs any more. */
  readonly idle: readonly Exception[];
}

export function sortByExceptions(
  differences: readonly Difference[],
  exceptions: readonly Exception[],
): Sorted {
  const covers = (exception: Exception, { place, what }: Difference): boolean =>
    isPlace(exception.place, place) && what.startsWith(exception.what ?? '');
  const isMeant = (difference: Difference): boolean =>
    exceptions.some((exception) => covers(exception, difference));
  return {
    open: differences.filter((difference) => !isMeant(difference)),
    meant: differences.filter(isMeant),
    idle: exceptions.filter(
      (exception) => !differences.some((difference) => covers(exception, difference)),
    ),
  };
}

function isPlace(pattern: string, place: string): boolean {
  const [start = '', ...rest] = pattern.split('*');
  const end = rest.pop();
  if (end === undefined) return place === pattern;
  return (
    place.startsWith(start) && place.endsWith(end) && rest.every((part) => place.includes(part))
  );
}
