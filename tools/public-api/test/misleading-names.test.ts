import { expect, it } from '@jest/globals';
import { misleadingNames } from '../src/types/misleading-names.js';

const declared = `type Result<T> = { ok: true; value: T } | { ok: false };
export declare function isSame(a: string): Result<boolean>;
export declare const needsDrain: (node: object) => { reason: string };
export declare function crossesMinor(a: string): Result<boolean>;
export declare function isReady(node: object): boolean;
export declare function isText(value: unknown): value is string;
export declare function minorSkipResult(a: string): Result<boolean>;
export declare function issuesOf(node: object): string[];
/** @deprecated Use minorSkipResult. */
export declare function skipsMinor(a: string): Result<boolean>;
/** Follows one that is deprecated. */
export declare function hasRoom(node: object): object;`;

it('finds the functions that would always hold in an if', () => {
  const reported = misleadingNames(new Map([['sample/index.d.ts', declared]]));
  expect(reported.map((line) => line.split(' ')[1]).sort()).toEqual([
    'crossesMinor',
    'hasRoom',
    'isSame',
    'needsDrain',
  ]);
});
