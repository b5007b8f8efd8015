// Walks through an object and collects its structural problems. The generated validators in
// validators.generated.ts each check one value, and call the methods of `Walk` for its members.
import { own } from '../helpers/json.js';
import { formatDate, timeOf } from '../input/time.js';
import { parseDuration } from '../values/duration.js';
import { longestText } from '../values/longest-text.js';
import { parseQuantity } from '../values/quantity.js';
import type { PathStep, StructureProblem } from './problem.js';

type AjvError =
  | { readonly keyword: 'required'; readonly params: { readonly missingProperty: string } }
  | { readonly keyword: 'type'; readonly params: { readonly type: string | readonly string[] } }
  | { readonly keyword: 'format'; readonly params: { readonly format: string } }
  | { readonly keyword: 'enum'; readonly params: { readonly allowedValues: readonly string[] } }
  | {
      readonly keyword: 'minimum' | 'maximum';
      readonly params: { readonly comparison: string; readonly limit: number };
    };

/**
 * A function written by ajv. It checks one value and hands the values inside it back to the walk.
 */
export interface Validator {
  (this: Walk, value: unknown): boolean;
  /** What the last call found. */
  readonly errors?: readonly AjvError[] | null;
}

const strictRfc3339 = /^\d{4}-\d\d-\d\dT(?!24)\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/** The string formats that the schemas use. The generated validators call these functions. */
export const formats = {
  time: (text: string): boolean =>
    text.length <= longestText && strictRfc3339.test(text) && timeOf(text) !== undefined,
  duration: (text: string): boolean => parseDuration(text).ok,
  quantity: (text: string): boolean => parseQuantity(text.trim()).ok,
};

/**
 * The walk stops after this many values, which is far more than an API server stores in one object.
 * Without a limit, YAML aliases could make a small file expand to billions of values.
 */
const maxValues = 5_000_000;
const maxProblems = 1_000;

type Parent = Readonly<Record<string | number, unknown>>;

interface WalkOptions {
  readonly reportsUnknownFields: boolean;
  /** Picks the problems that are not reported. Default: all are reported. */
  readonly tolerates?: ((problem: StructureProblem) => boolean) | undefined;
}

/**
 * One pass over an object: tracks the path, collects what the validators find, and stops at the
 * limits.
 */
export class Walk {
  /** Set by a validator that expects a string of a certain format. */
  format: string | undefined;
  private readonly problems: StructureProblem[] = [];
  private readonly path: PathStep[] = [];
  private visitedValues = 0;

  constructor(private readonly options: WalkOptions) {}

  run(validator: Validator, value: unknown): readonly StructureProblem[] {
    this.validate(validator, value);
    return this.visitedValues > maxValues
      ? [...this.problems, { problem: 'size', path: [], limit: maxValues }]
      : this.problems;
  }

  /** Checks a required field or a list item. */
  present(validator: Validator, parent: Parent, key: string | number): void {
    if (this.advance()) this.descend(validator, own(parent, key), key);
  }

  /** Checks an optional field. As for an API server, `null` counts as absent. */
  optional(validator: Validator, parent: Parent, key: string | number, step: PathStep = key): void {
    const value = own(parent, key);
    if (!this.advance()) return;
    if (value !== undefined && value !== null) this.descend(validator, value, step);
  }

  /** Checks an entry of a map. */
  entry(validator: Validator, map: Parent, key: string): void {
    this.optional(validator, map, key, { key });
  }

  /** Reports every field that is not among the known ones. */
  only(object: Parent, known: readonly string[]): void {
    if (!this.options.reportsUnknownFields) return;
    for (const name of Object.keys(object)) {
      if (known.includes(name)) continue;
      if (!this.advance()) continue;
      if (object[name] === undefined) continue;
      this.report({ problem: 'unknown', path: [...this.path, name], expected: [...known] });
    }
  }

  /** Counts one more value. Returns false once the walk has reached one of its limits. */
  private advance(): boolean {
    if (this.problems.length >= maxProblems) return false;
    this.visitedValues += 1;
    return this.visitedValues <= maxValues;
  }

  private descend(validator: Validator, value: unknown, step: PathStep): void {
    // Most values are valid scalars, which need no path.
    if (typeof value !== 'object' && validator.call(this, value)) return;
    this.path.push(step);
    this.validate(validator, value);
    this.path.pop();
  }

  private validate(validator: Validator, input: unknown): void {
    const value = formatDate(input) ?? input;
    this.format = undefined;
    if (validator.call(this, value)) return;
    for (const error of validator.errors ?? []) {
      this.report(this.toStructureProblem(error, value));
      // Once the type is wrong, further errors about the same value would only repeat that.
      if (error.keyword === 'type') break;
    }
  }

  private toStructureProblem({ keyword, params }: AjvError, value: unknown): StructureProblem {
    const path = [...this.path];
    if (keyword === 'required') {
      return { problem: 'missing', path: [...path, params.missingProperty] };
    }
    if (keyword === 'type') {
      return { problem: 'type', path, value, expected: [this.format ?? params.type].flat() };
    }
    if (keyword === 'format') return { problem: 'type', path, value, expected: [params.format] };
    if (keyword === 'enum') {
      return { problem: 'enum', path, value, expected: [...params.allowedValues] };
    }
    return { problem: 'range', path, value, limit: params.limit };
  }

  private report(problem: StructureProblem): void {
    if (this.problems.length < maxProblems && this.options.tolerates?.(problem) !== true) {
      this.problems.push(problem);
    }
  }
}
