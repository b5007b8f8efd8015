import type { Type } from 'typescript/unstable/sync';
import type { Difference } from '../difference.js';
import type { Trees } from './compiler.js';

/** Whether the packages hand a value to the program, or the program to them. */
export type Role = 'gives' | 'takes';

export const otherRole = (role: Role): Role => (role === 'gives' ? 'takes' : 'gives');

export interface Comparison {
  readonly trees: Trees;
  /** Notes all that a program written for `before` misses in `after`. */
  readonly compare: (before: Type, after: Type, role: Role, place: string) => void;
  readonly tell: (place: string, what: string) => void;
  /** Whether a named type of the baseline was compared, in any role. */
  readonly hasMet: (type: Type) => boolean;
  readonly differences: readonly Difference[];
}
